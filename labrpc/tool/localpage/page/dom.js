// element returns a new element. Attributes that are functions become event listeners.
export function element(tag, attributes = {}, ...children) {
  const e = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") e.addEventListener(name, value);
    else if (value !== undefined && value !== false) e.setAttribute(name, value === true ? "" : value);
  }
  e.append(...children.filter((c) => c !== undefined && c !== ""));
  return e;
}

// replace replaces a list with a copy that has other items. Changing the items in place would send a screen reader
// several events for each of them. The focus goes to the control with the same data-key, or else stays at the same
// position, so that one can use the list with the keyboard.
export function replace(list, items) {
  const focused = document.activeElement;
  const controlsOf = (e) => [...e.getElementsByTagName(focused.tagName)].filter((c) => c.checkVisibility());
  const at = list.contains(focused) ? controlsOf(list).indexOf(focused) : -1;
  const next = list.cloneNode(false), { scrollTop } = list;
  next.append(...items);
  list.replaceWith(next);
  next.scrollTop = scrollTop;
  if (focused === list) next.focus(); // a list that scrolls can have the focus
  if (at < 0) return;
  const controls = controlsOf(next), same = focused.dataset.key && controls.find((c) => c.dataset.key === focused.dataset.key);
  (same || controls[at] || controls.at(-1))?.focus();
}

// showIn scrolls a list so that an item is visible. The page itself does not scroll.
export function showIn(list, item) {
  if (!item) return;
  const seen = list.getBoundingClientRect(), place = item.getBoundingClientRect();
  list.scrollTop += Math.min(0, place.top - seen.top) + Math.max(0, place.bottom - seen.bottom);
}

export const seconds = (ns) => `${(ns / 1e9).toFixed(3)}s`;

// keepFocusVisible makes the browser scroll so that the element with the focus is not below the header of the
// page. In a small window the header would cover most of the page, so it scrolls away.
export function keepFocusVisible() {
  const header = document.querySelector("body > header");
  const makeRoom = () => {
    const free = header.offsetHeight > innerHeight / 2;
    header.classList.toggle("free", free);
    document.documentElement.style.scrollPaddingTop = `${free ? 0 : header.offsetHeight + 4}px`;
  };
  new ResizeObserver(makeRoom).observe(header);
  addEventListener("resize", makeRoom);
}
