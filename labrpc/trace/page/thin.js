
// The functions that omit marks where there are too many. At a zoom of 1 or more,
// nothing is omitted, because layout has made enough room.

const CLOSE = 6;   // smallest distance between two marks in a lane, in pixels
const MANY = 500;  // up to this number, arrows are drawn one by one
const BUCKET = 4;  // height of a bar that stands for omitted marks
const DENSE = 0.5; // events per pixel above which only rare events have marks
const SOLID = 2;   // events per pixel above which arrows are omitted

// firstAtOrAfter returns the index in g.order of the first event at height y or
// below it.
function firstAtOrAfter(g, y) {
  let low = 0, high = g.order.length;
  while (low < high) {
    const mid = (low + high) >> 1;
    if (g.y[g.order[mid]] < y) low = mid + 1; else high = mid;
  }
  return low;
}

const RARE = new Set(["crash", "restart", "partition", "state", "note"]);

// thin returns which events between two heights have a mark and which have a label,
// and the number of the others by lane and bucket. Rare events come first. The
// events in special are always drawn.
function thin(data, g, zoom, top, bottom, special) {
  const range = g.order.slice(firstAtOrAfter(g, top / zoom), firstAtOrAfter(g, bottom / zoom + 1e-9));
  const density = range.length / Math.max(1, bottom - top), dense = zoom < 1 && density > DENSE;
  const ranks = [[], [], []];
  for (const i of range) {
    const e = data.events[i];
    if (e.kind === "violation") ranks[0].unshift(i); else ranks[special.has(i) ? 0 : RARE.has(e.kind) ? 1 : 2].push(i);
  }
  const marks = new Set(), labels = new Set(), crowd = new Map();
  const rows = data.lanes.map(() => new Set()), dots = new Map();
  const everyLane = data.lanes.map((_, l) => l);
  const free = (taken, slot) => !taken.has(slot) && !taken.has(slot - 1) && !taken.has(slot + 1);
  ranks.forEach((rank, r) => {
    for (const i of rank) {
      const e = data.events[i], y = g.y[i] * zoom, wide = isWide(data, e);
      const lanes = wide ? everyLane : [g.slots[data.lane.get(e.kind === "drop" ? e.to : e.node)]];
      const row = Math.floor(y / (ROW / 2)), dot = Math.floor(y / (CLOSE / 2));
      const place = e.kind === "drop" ? e.from + " " + e.to : lanes[0];
      if (!dots.has(place)) dots.set(place, new Set());
      const marked = r === 0 || zoom >= 1 || !(dense && r === 2) && (wide ? lanes.every(l => free(rows[l], row)) : free(dots.get(place), dot));
      if (!marked) {
        if (wide) continue;
        if (!crowd.has(lanes[0])) crowd.set(lanes[0], new Map());
        const bars = crowd.get(lanes[0]), bucket = Math.floor(y / BUCKET);
        const bar = bars.get(bucket) || {all: 0, lost: 0};
        bar[e.kind === "drop" ? "lost" : "all"]++;
        bars.set(bucket, bar);
        continue;
      }
      marks.add(i);
      if (!wide) dots.get(place).add(dot);
      if (!wide && !g.labels[i]) continue;
      const crossed = data.rings.has(i) ? everyLane : lanes;
      if (zoom >= 1 || crossed.every(l => free(rows[l], row))) {
        labels.add(i);
        for (const l of crossed) {
          rows[l].add(row);
          if (e.kind === "violation") rows[l].add(row - 1).add(row + 1);
        }
      }
    }
  });
  return {marks, labels, crowd, density};
}

// thinArrows returns the arrows between two heights that are drawn one by one. It
// combines the others by class, with at most one arrow between two lanes every few
// pixels.
function thinArrows(g, zoom, top, bottom, special, density) {
  const seen = g.arrows.filter(a => a.bottom * zoom >= top - 20 && a.top * zoom <= bottom + 20);
  if (seen.length <= MANY) return {single: seen, bundles: new Map()};
  const single = [], bundles = new Map(), taken = new Set();
  for (const a of seen) {
    if (special.has(a.i) || a.cited) { single.push(a); continue; }
    if (density > SOLID) continue;
    const place = [a.from, a.to, a.kind, Math.round(a.top * zoom / 5), Math.round(a.bottom * zoom / 5)].join(" ");
    if (taken.has(place)) continue;
    taken.add(place);
    if (a.kind === " lost" && density <= DENSE) { single.push(a); continue; }
    const cls = "arrow" + (a.reply ? " reply" : "") + a.kind;
    if (!bundles.has(cls)) bundles.set(cls, []);
    bundles.get(cls).push(a);
  }
  return {single, bundles};
}
