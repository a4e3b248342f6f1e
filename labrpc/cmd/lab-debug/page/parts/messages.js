import { element } from "../shared/dom.js";

// messageTitle describes a message in a few words.
export function messageTitle(m, names) {
  const name = (node) => names[node] ?? "the test";
  const method = m.method.split(".").pop();
  return `${name(m.from)} → ${name(m.to)}: ${m.summary ?? (m.reply ? "reply to " : "") + method}`;
}

// contents shows all fields of a message.
export const contents = (m) => element("span", { class: "content" }, m.text ?? "");

// messageItem shows a message in flight with a button for each thing that can happen to it:
// [{label, run}].
export function messageItem(m, names, actions) {
  const title = messageTitle(m, names);
  return element("li", {}, element("b", {}, title), contents(m),
    element("div", { class: "actions" }, ...actions.map((a) => element("button", { click: a.run, "aria-label": `${a.label}: ${title}` }, a.label))));
}
