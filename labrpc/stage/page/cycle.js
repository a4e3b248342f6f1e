import { shape, tag } from "./elements.js";

// cycleOf draws the members of a cycle side by side, with an arrow from each to the next, and lists what they did. A
// member is {name, text, reason}: see trace.Dependency.
export function cycleOf(members) {
  const gap = 110, r = 22, y = 28, x = (i) => r + 4 + i * gap, last = members.length - 1, below = y + r + 22;
  const tip = (x, y, angle) => shape("polygon", { points: "0,0 -11,-5 -11,5", transform: `translate(${x} ${y}) rotate(${angle})` });
  const arrows = members.slice(1).map((_, i) => [shape("path", { d: `M${x(i) + r},${y} H${x(i + 1) - r - 10}` }), tip(x(i + 1) - r - 1, y, 0)]);
  const back = [shape("path", { d: `M${x(last) + 6},${y + r} V${below} H${x(0) - 6} V${y + r + 10}` }), tip(x(0) - 6, y + r, -90)];
  const circles = members.map(({ name }, i) => [shape("circle", { cx: x(i), cy: y, r }), shape("text", { x: x(i), y, ...name.length > 3 && { textLength: 1.6 * r, lengthAdjust: "spacingAndGlyphs" } }, name)]);
  const width = x(last) + r + 4, drawing = shape("svg", { viewBox: `0 0 ${width} ${below + 4}`, "aria-hidden": "true" }, ...arrows.flat(), ...back, ...circles.flat());
  drawing.style.width = `${width}px`;
  const row = ({ name, text, reason }, i) => tag("tr", {}, tag("th", { scope: "row" }, name), tag("td", {}, text), tag("td", {}, `before ${members[(i + 1) % members.length].name}: ${reason}`));
  const head = tag("tr", {}, tag("td"), tag("th", { scope: "col" }, "what it did"), tag("th", { scope: "col" }, "must come"));
  return tag("div", { class: "cycle" }, drawing, tag("table", { class: "facts" }, head, ...members.map(row)));
}
