// Functions that create and update elements.

const space = "http://www.w3.org/2000/svg";

export const classes = (...names) => names.filter(Boolean).join(" ");
export const colour = (term) => term > 0 && `c${(term - 1) % 8}`;

// tag returns a new element. Attributes that are functions become event listeners.
export function tag(name, attributes = {}, ...children) {
  return dress(document.createElement(name), attributes, children);
}

export function shape(name, attributes, ...children) {
  return dress(document.createElementNS(space, name), attributes, children);
}

function dress(e, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") e.addEventListener(name, value);
    else if (value !== undefined && value !== false) e.setAttribute(name, value === true ? "" : value);
  }
  e.append(...children.filter((c) => c !== undefined && c !== false && c !== ""));
  return e;
}

// update is like replaceChildren, but changes the existing children where it can, so that a screen reader keeps its
// place in them. It doesn't copy event listeners.
export function update(parent, ...children) {
  const old = [...parent.childNodes], wanted = [...tag("div", {}, ...children).childNodes];
  for (const e of old.slice(wanted.length)) e.remove();
  wanted.forEach((next, i) => {
    const e = old[i];
    if (!e) parent.append(next);
    else if (e.nodeName !== next.nodeName) e.replaceWith(next);
    else if (e.isEqualNode(next)) return;
    else if (e instanceof Text) e.data = next.data;
    else {
      for (const name of e.getAttributeNames()) if (!next.hasAttribute(name)) e.removeAttribute(name);
      for (const { name, value } of next.attributes) e.setAttribute(name, value);
      update(e, ...next.childNodes);
    }
  });
}
