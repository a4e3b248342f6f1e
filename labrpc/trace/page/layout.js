
// The functions that compute positions: layout the heights of events, and columnsOf
// the lanes.

const ROW = 16;     // smallest distance between two texts in a lane
const DOT = 9;      // smallest distance between two marks in a lane
const SILENCE = 64; // largest height of a pause
const CITED = 22;   // smallest distance between the label of evidence and other texts
const NARROW = 50;  // smallest width of a lane, if all lanes are then visible
const TEXT = 13;    // distance of texts from the line of a lane

// isWide returns whether an event has a line across all lanes.
const isWide = (data, e) => e.kind === "violation" || (!isMessage(e) && (e.node < 0 || !data.lane.has(e.node)));

// scaleOf returns the number of pixels for a nanosecond. A typical message delay is
// 44 pixels high.
function scaleOf(data) {
  const events = data.events, spans = [];
  events.forEach((e, i) => {
    const send = e.kind === "deliver" ? events[causeOf(data, i)] : undefined;
    if (send && e.at > send.at) spans.push(e.at - send.at);
  });
  if (spans.length === 0) {
    for (let i = 1; i < events.length; i++) if (events[i].at > events[i - 1].at) spans.push(events[i].at - events[i - 1].at);
  }
  spans.sort((a, b) => a - b);
  return spans.length ? 44 / spans[spans.length >> 1] : 1;
}

// layout returns the height y of each event at a zoom of 1, its label, the shortened pauses,
// the arrows of messages, and the bands of states. Only the events in shown take
// space. Heights are whole pixels and never decrease.
function layout(data, shown, folded, isBoxed) {
  const slots = slotsOf(data, isBoxed);
  const {events, lane} = data, scale = scaleOf(data), labels = labelsOf(data, shown, folded);
  const y = [], gaps = [];
  const lastDot = data.lanes.map(() => 0), lastText = data.lanes.map(() => 0);
  let at = 14, before = null;
  events.forEach((e, i) => {
    if (!shown[i]) { y[i] = at; return; }
    const pause = before === null ? 0 : Math.max(0, (e.at - before) * scale);
    let top = at + (before === null ? 0 : Math.max(3, Math.min(pause, SILENCE)));
    const wide = isWide(data, e), own = slots[lane.get(e.node)];
    if (wide) {
      top = Math.max(top, at + 18, Math.max(0, ...lastText) + 20);
    } else {
      const send = causeOf(data, i);
      if (e.kind === "deliver" && send >= 0 && top - y[send] > FAR) labels[i] ||= "← " + contentsOf(data, i);
      if (data.rings.has(i) || data.shardsAt.has(i)) top = Math.max(top, at + 14, Math.max(0, ...lastText) + CITED);
      if (e.kind !== "drop") {
        top = Math.max(top, lastDot[own] + DOT);
        if (labels[i]) top = Math.max(top, lastText[own] + ROW);
      }
      if (endsArrow(e) && send >= 0) top = Math.max(top, y[send] + 16);
    }
    top = Math.ceil(top);
    if (pause > SILENCE && top - at >= 34) gaps.push({y: (top + at) / 2, high: top - at, ns: e.at - before});
    y[i] = top;
    if (wide) {
      const next = top + (e.kind === "violation" ? 10 : 4);
      for (let l = 0; l < lastText.length; l++) lastText[l] = lastDot[l] = next;
    } else if (data.rings.has(i) || data.shardsAt.has(i)) { // its label may cross all lanes
      lastText.fill(top + CITED - ROW);
      lastDot.fill(top + CITED - ROW);
    } else if (e.kind !== "drop") {
      lastDot[own] = top;
      if (labels[i]) lastText[own] = top;
    }
    at = top;
    before = before === null ? e.at : Math.max(before, e.at);
  });
  const height = at + 40, keys = bandKeys(data);
  // Hidden events at the end must not affect the last pixels of the lanes.
  for (let i = shown.lastIndexOf(true) + 1; i < events.length; i++) y[i] = height;
  return {shown, y, labels, gaps, height, keys, order: events.map((_, i) => i).filter(i => shown[i]),
          arrows: arrowsOf(data, shown, y), bands: bandsOf(data, keys, y, height),
          downs: downsOf(data, y, height), cuts: cutsOf(data, y, height), isBoxed, slots, reigns: reignsOf(data, y, height)};
}

// columnsOf returns the positions of the lanes. x is undefined for a hidden lane.
// With a zoom above 1 the lanes are wider, so that they have room for longer texts. In a box, these begin after the
// last lane, which is pad further to the right.
function columnsOf(data, hidden, {keys, slots}, available, zoom) {
  const visible = [...data.lanes.keys()].filter(l => !hidden.has(data.lanes[l].node));
  const seen = new Set(visible.map(l => slots[l])).size, inBoxes = BESIDE * (visible.length - seen);
  const last = data.events[data.events.length - 1], digits = last ? roughly(last).length : 0;
  const axis = Math.max(available < 520 ? 50 : 74, 12 + 7 * digits), inset = 16 + 11 * keys.length;
  const room = available - axis - 4;
  const least = available < 520 ? 78 : 112;
  const share = (room - inset - inBoxes) / Math.max(1, seen);
  const even = Math.floor(Math.min(420, available >= 520 && share >= NARROW ? share : Math.max(least + inset, share)));
  const laneWidth = Math.floor(even * Math.min(3, Math.max(1, zoom)));
  const width = Math.max(laneWidth * seen + inset + inBoxes, Math.min(room, 640));
  const x = data.lanes.map(() => undefined);
  visible.forEach((l, k) => { x[l] = k === 0 ? inset : x[visible[k - 1]] + (slots[l] === slots[visible[k - 1]] ? BESIDE : laneWidth); });
  const pad = x.map((own, l) => x[visible.findLast(other => slots[other] === slots[l])] - own);
  return {x, pad, axis, laneWidth, width, sight: Math.min(width, room)};
}

// arrowsOf returns the messages to draw, each with the event i to which it belongs.
// If the start or the end of a message is not known, its arrow is short.
function arrowsOf(data, shown, y) {
  const arrows = [], ended = new Set();
  data.events.forEach((e, i) => {
    if (!shown[i] || !endsArrow(e)) return;
    const send = causeOf(data, i);
    if (send >= 0) ended.add(send);
    arrows.push({i, from: data.lane.get(e.from), to: data.lane.get(e.to), reply: !!e.reply, known: send >= 0,
                 cited: data.rings.has(i) || data.rings.has(send),
                 kind: {duplicate: " dup", drop: " lost"}[e.kind] ?? "", top: send < 0 ? Math.max(2, y[i] - 24) : y[send], bottom: y[i]});
  });
  data.events.forEach((e, i) => {
    if (!shown[i] || e.kind !== "send" || ended.has(i) || e.from === e.to) return;
    arrows.push({i, from: data.lane.get(e.from), to: data.lane.get(e.to), reply: !!e.reply, known: true,
                 cited: data.rings.has(i), kind: " flying", top: y[i], bottom: y[i] + 14});
  });
  return arrows;
}

// bandKeys returns the keys that have a band: the first two of the run. Others only
// have labels, so that lanes remain narrow.
function bandKeys(data) {
  const keys = [];
  const meet = key => { if (!keys.includes(key) && keys.length < 2) keys.push(key); };
  for (const l of data.lanes) for (const [key] of l.states) meet(key);
  for (const e of data.events) if (e.kind === "state") meet(e.key);
  return keys;
}

// bandsOf returns the interval of each state.
function bandsOf(data, keys, y, height) {
  const open = new Map(), bands = [];
  const close = (lane, key, bottom) => {
    const id = lane + " " + key, band = open.get(id);
    if (band) { band.bottom = bottom; bands.push(band); open.delete(id); }
  };
  const begin = (lane, key, value, top) => {
    if (!keys.includes(key)) return;
    close(lane, key, top);
    if (value === "") return; // the state has ended
    open.set(lane + " " + key, {lane, key, value, top});
  };
  data.lanes.forEach((l, i) => { for (const [key, value] of l.states) begin(i, key, value, 0); });
  data.events.forEach((e, i) => {
    const lane = data.lane.get(e.node);
    if (lane === undefined) return;
    if (e.kind === "state") begin(lane, e.key, e.value, y[i]);
    if (e.kind === "crash") for (const key of keys) close(lane, key, y[i]);
  });
  for (const band of [...open.values()]) close(band.lane, band.key, height);
  return bands.sort((a, b) => a.top - b.top);
}

// downsOf returns the intervals in which nodes are down.
function downsOf(data, y, height) {
  const since = data.lanes.map(l => l.down ? 0 : null), downs = [];
  data.events.forEach((e, i) => {
    const lane = data.lane.get(e.node);
    if (lane === undefined) return;
    if (e.kind === "crash" && since[lane] === null) since[lane] = y[i];
    if (e.kind === "restart" && since[lane] !== null) {
      downs.push({lane, top: since[lane], bottom: y[i]});
      since[lane] = null;
    }
  });
  since.forEach((top, lane) => { if (top !== null) downs.push({lane, top, bottom: height}); });
  return downs;
}

// cutsOf returns the intervals in which links are cut.
function cutsOf(data, y, height) {
  const cuts = [];
  let since = data.cut ? 0 : null;
  data.events.forEach((e, i) => {
    if (e.kind !== "partition" || !!e.cut === (since !== null)) return;
    if (since !== null) cuts.push({top: since, bottom: y[i]});
    since = e.cut ? y[i] : null;
  });
  if (since !== null) cuts.push({top: since, bottom: height});
  return cuts;
}
