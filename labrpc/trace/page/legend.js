
// The functions that draw the times, the names of the lanes, and the legend.

// gapText returns the length of a pause.
const gapText = ns => "+" + (ns / 1e9).toFixed(ns < 1e6 ? 6 : 3) + "s";

function drawAxis(svg, data, g, columns, {zoom, top, bottom}) {
  svg.replaceChildren();
  svg.setAttribute("width", columns.axis);
  svg.setAttribute("height", bottom - top);
  svg.setAttribute("viewBox", `0 ${top} ${columns.axis} ${bottom - top}`);
  const gaps = g.gaps.filter(gap => gap.high * zoom >= 34 && gap.y * zoom > top && gap.y * zoom < bottom);
  let last = -100, said = "", gap = 0;
  for (let at = firstAtOrAfter(g, top / zoom); at < g.order.length; at++) {
    const i = g.order[at], y = g.y[i] * zoom, time = roughly(data.events[i]);
    if (y > bottom) break;
    while (gap < gaps.length && gaps[gap].y * zoom < y - 14) gap++;
    const taken = gap < gaps.length && Math.abs(gaps[gap].y * zoom - y) < 14;
    if (time === said || y - last < 17 || taken) continue;
    make(svg, "text", {x: columns.axis - 10, y: y + 4}, time);
    make(svg, "line", {x1: columns.axis - 6, x2: columns.axis, y1: y, y2: y});
    last = y;
    said = time;
  }
  for (const gap of gaps) make(svg, "text", {class: "gap", x: columns.axis - 8, y: gap.y * zoom + 4}, gapText(gap.ns));
}

function drawHeads(heads, data, g, columns) {
  heads.replaceChildren();
  heads.style.width = columns.axis + columns.width + "px";
  const corner = element(heads, "span", "s", "corner");
  corner.style.width = columns.axis + "px";
  // Narrow lanes have the first letter and the number: "s 10".
  const widthOf = name => measure(name, true) * 14 / 11.5; // the names have a larger font than labels
  const fits = columns.laneWidth > 100 || data.lanes.every(l => widthOf(l.name) <= columns.laneWidth - 8);
  data.lanes.forEach((l, i) => {
    if (columns.x[i] === undefined) return;
    if (g.isBoxed && data.boxOf.has(l.node)) {
      if (columns.pad[i] === 0) drawBoxHead(heads, data, data.boxOf.get(l.node), columns);
      return;
    }
    const head = element(heads, "span", fits ? l.name : l.name.replace(/^(\S)\S* (\d+)$/u, "$1 $2"));
    head.title = l.name;
    head.style.left = columns.axis + columns.x[i] - 5 + "px";
    head.style.maxWidth = columns.laneWidth - 6 + "px";
  });
}

// drawLegend explains the signs that occur in this page.
function drawLegend(parent, data, colours) {
  parent.replaceChildren();
  const row = (words, paint) => {
    const line = element(parent, "div", undefined, "row");
    const svg = make(line, "svg", {width: 46, height: 18, viewBox: "0 0 46 18", "aria-hidden": "true"});
    paint(svg);
    element(line, "span", words);
  };
  const has = test => data.events.some(test);
  const arrow = (cls, head) => svg => make(svg, "path", {class: "arrow " + cls, d: "M3,4L42,14", ...(head ? {"marker-end": `url(#${head})`} : {})});
  if (has(e => e.kind === "deliver" && !e.reply)) row("request", arrow("", "m-req"));
  else if (has(e => e.receives)) row("message", arrow("", "m-req"));
  if (has(e => e.kind === "deliver" && e.reply)) row("reply", arrow("reply", "m-reply"));
  if (has(e => e.kind === "drop")) row("lost", svg => {
    make(svg, "path", {class: "arrow lost", d: "M3,3L32,11"});
    make(svg, "path", {class: "cross", d: "M-4,-4L4,4M4,-4L-4,4", transform: "translate(35,12)"});
  });
  if (has(e => e.kind === "duplicate")) row("duplicate", svg => {
    make(svg, "path", {class: "arrow dup", d: "M3,2L38,11"});
    make(svg, "path", {class: "arrow dup", d: "M3,6L42,16", "marker-end": "url(#m-dup)"});
  });
  const words = {timeout: "a call times out", crash: "crash; the lane is dashed while the node is down", restart: "restart", "save cached": "write to disk, not durable yet",
    save: "write to disk", durable: "the write is durable", apply: "a command is applied", log: "log line", refused: "discarded because of a crash"};
  const signOf = e => e.kind + (e.kind === "save" && e.value === "cached" ? " cached" : "");
  for (const kind in words) if (has(e => signOf(e) === kind)) row(words[kind], svg =>
    make(make(svg, "g", {class: kind, transform: "translate(23,9)"}), "path", {class: "mark", d: markOf(kind.split(" ")[0])}));
  if (data.events.length > 200) row("many events: zoom in to see each of them", svg => make(svg, "path", {class: "crowd", d: "M12,2h16v3h-16zM12,6h10v3h-10zM12,10h24v3h-24z"}));
  if (data.cut || has(e => e.cut)) row("links are cut", svg => make(svg, "rect", {class: "cut", width: 46, height: 18}));
  for (const [role, words] of [["leader", "the leader of a group"], ["deposed", "a deposed leader"]]) {
    if (data.eras.some(era => era.nodes.some(n => roleOf(n) === role))) row(words, svg => make(svg, "line", {class: "reign " + role, x1: 23, x2: 23, y1: 0, y2: 18}));
  }
  if (data.shardsAt.size > 0) row("a group's shards change", svg => make(make(svg, "g", {class: "shards"}), "line", {x1: 6, x2: 40, y1: 9, y2: 9}));
  if (data.evidence.length) row("evidence of the violation", svg => make(svg, "circle", {class: "culprit", r: 8, cx: 23, cy: 9}));
  const sign = (text, words) => {
    const line = element(parent, "div", undefined, "row");
    element(line, "span", text, "sign");
    element(line, "span", words);
  };
  if (data.groups) sign("a b?", "the group has shard a, and may have b");
  if (has(e => e.kind === "send")) sign("3×", "three identical messages");
  if (data.fold.events.size > 0) sign("again", "the count includes folded repetitions");
  for (const [key, values] of colours.seen) {
    element(parent, "h3", key);
    const coloured = colours.coloured.get(key), grey = values.size - coloured.size;
    for (const [value, colour] of coloured) row(value || "(empty)", svg => make(svg, "rect", {class: colour, x: 18, width: 10, height: 18, rx: 2}));
    if (grey > 0) row(grey + (coloured.size ? " other" : "") + " values, alternating", svg => {
      make(svg, "rect", {class: "plain0", x: 18, width: 10, height: 9}); make(svg, "rect", {class: "plain1", x: 18, y: 9, width: 10, height: 9});
    });
  }
  const keys = [["+ −", "zoom (or Ctrl+scroll, or scroll over the time axis)"], ["0", "show the whole run"],
    ["1", "show every event with its text"], ["V", "go to the violation"],
    ["E", "show only the evidence"], ["P", "show this moment as a picture"], ["/", "search"],
    ["arrows", "scroll, or go to the next event if one is selected"], ["Esc", "clear the selection"]];
  element(parent, "h3", "Keys");
  for (const [key, does] of keys) {
    const line = element(parent, "div", undefined, "row");
    element(line, "kbd", key);
    element(line, "span", does);
  }
}
