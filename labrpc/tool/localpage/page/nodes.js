import { update } from "../stage/elements.js";
import { element, replace } from "./dom.js";

// nodeCard shows one node: {name, down, leads, condition, states: [{Key, Value, Source}], stacks}. States that
// differ from those of before are marked. The actions are buttons: [{label, title, run}]. Without onStacks,
// there is no list of goroutines.
export function nodeCard(node, before, actions, onStacks) {
  const old = new Map((before?.states ?? []).map((s) => [s.Key, s.Value]));
  const states = (node.states ?? []).flatMap(({ Key, Value, Source }) => {
    const changed = old.has(Key) && old.get(Key) !== Value;
    return [element("dt", {}, Key), element("dd", { class: changed && "new", title: changed && `before: ${old.get(Key)}` }, Value || "–", Source ? element("small", {}, ` (${Source})`) : "")];
  });
  return element("article", { class: ["node", node.down && "down", node.leads && "leader"].filter(Boolean).join(" ") },
    element("header", {}, element("h3", {}, node.name), element("span", {}, node.condition ?? (node.down ? "down ✝" : "up"))),
    element("dl", {}, ...states),
    element("div", { class: "actions" }, ...actions.map((a) => element("button", { click: a.run, title: a.title, "aria-label": `${a.label}: ${node.name}` }, a.label))),
    node.down || !onStacks ? "" : element("details", { open: !!node.stacks, toggle: (e) => e.target.open && !node.stacks && onStacks() },
      element("summary", {}, "Goroutines"), ...(node.stacks ? studentsFirst(node.stacks).map(goroutine) : ["…"])));
}

// updateCard makes a card equal to a new one. Buttons with the same labels stay, so that one can click them
// and use them with the keyboard while the states change.
export function updateCard(card, next) {
  card.className = next.className;
  for (const part of ["header", "dl"]) update(card.querySelector(part), ...next.querySelector(part).childNodes);
  const [old, actions] = [card, next].map((c) => c.querySelector(".actions"));
  if (old.textContent !== actions.textContent) replace(old, [...actions.children]);
}

// studentsFirst sorts the goroutines of the framework last.
const studentsFirst = (stacks) => stacks.toSorted((a, b) => a.startsWith("framework: ") - b.startsWith("framework: ") || a.localeCompare(b));

// goroutine shows where a goroutine waits, and its stack when it is opened.
function goroutine(stack) {
  const [place, ...frames] = stack.split("\n");
  return element("details", { class: "goroutine" }, element("summary", {}, place), element("pre", {}, frames.map((f) => f.trim()).join("\n")));
}
