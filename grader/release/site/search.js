// This file runs the search box. It loads the index (see search.go) when the reader first uses the box.

const PAGE_SIZE = 20; // results
const EXCERPT = 200; // characters

const site = new URL(".", document.currentScript.src);
const form = document.querySelector(".search");
const input = form.querySelector("input");
const panel = form.querySelector(".results");
const status = form.querySelector("[role=status]");
const list = form.querySelector("ol");
const more = form.querySelector("button");
let indexScript; // set while the index is loading or loaded

// excerpt returns the whole of a one-line rule, or else a piece of the paragraph that matches best.
function excerpt({ text, rules }, query) {
  if (rules && !text.includes("\n")) return text;
  const lines = text.split("\n");
  const exact = query.test ?? query.phrase;
  const counts = lines.map((line) => [exact, ...query.words].filter((pattern) => has(line, pattern)).length);
  const line = lines[counts.indexOf(Math.max(...counts))];
  const at = (find(line, exact)[0] ?? find(line, query.anyWord)[0])?.index ?? 0;
  const start = line.lastIndexOf(" ", at - EXCERPT / 3) + 1;
  const end = line.indexOf(" ", start + EXCERPT);
  return (start > 0 ? "… " : "") + (end < 0 ? line.slice(start) : `${line.slice(start, end)} …`);
}

function element(name, ...children) {
  const node = document.createElement(name);
  node.append(...children);
  return node;
}

function highlighted(text, query) {
  const phrases = find(text, query.phrase), pieces = [];
  let done = 0;
  for (const match of phrases.length > 0 ? phrases : find(text, query.anyWord)) {
    pieces.push(text.slice(done, match.index), element("mark", match[0]));
    done = match.index + match[0].length;
  }
  return [...pieces, text.slice(done)];
}

// answerWith returns the id of the folded answer that has the query's test or term, unless the open text has it too.
function answerWith({ title, text, answers = {} }, query) {
  const isOnlyIn = (term, pattern) => has(term, pattern) && !has(`${title}\n${text}`, pattern);
  const patterns = query.test ? [query.test] : [query.phrase, ...query.pairs, ...query.words];
  return Object.entries(answers).find(([term]) => patterns.some((pattern) => isOnlyIn(term, pattern)))?.[1];
}

function resultOf(entry, query) {
  const answer = answerWith(entry, query);
  const label = [entry.rules && "Rule", answer && "In the answer to a question", entry.under !== entry.title && entry.under].filter(Boolean).join(" · ");
  const link = element("a",
    element("b", ...highlighted(entry.title, query)), " ",
    element("small", label), " ",
    element("span", ...highlighted(excerpt(entry, query), query)));
  link.href = new URL(entry.href, site);
  if (answer) link.hash = answer; // which opens the fold
  return element("li", link);
}

function loadIndex() {
  if (indexScript) return;
  status.textContent = "Loading…";
  indexScript = element("script");
  indexScript.src = new URL("search-index.js", site);
  indexScript.onload = () => panel.hidden || showResults();
  indexScript.onerror = () => {
    status.textContent = "Search isn't available because search-index.js couldn't be loaded.";
    indexScript.remove();
    indexScript = undefined; // the next keystroke retries
  };
  document.head.append(indexScript);
}

function showStatus(count, isApproximate) {
  if (count === 0) {
    const link = element("a", "Testing and debugging");
    link.href = new URL(TESTING_PAGE, site);
    status.replaceChildren("No results. For help with commands and failure messages, see ", link, ".");
  } else if (isApproximate) {
    status.textContent = "No section has all of these words. Here are the closest matches.";
  } else {
    status.textContent = count === 1 ? "1 result" : `${count} results`;
  }
}

function showResults(limit = PAGE_SIZE) {
  loadIndex();
  const query = parse(input.value);
  panel.hidden = query.key === "";
  list.replaceChildren();
  if (panel.hidden || !window.searchIndex) return;
  const { entries, isApproximate } = rank(window.searchIndex, query);
  list.append(...entries.slice(0, limit).map((entry) => resultOf(entry, query)));
  showStatus(entries.length, isApproximate);
  more.hidden = entries.length <= limit;
  panel.scrollTop = 0;
}

input.onfocus = input.oninput = input.onclick = () => showResults();
more.onclick = () => {
  showResults(Infinity);
  list.querySelectorAll("a")[PAGE_SIZE].focus();
};
form.onsubmit = (event) => {
  event.preventDefault();
  const openFirst = () => list.querySelector("a")?.click();
  if (window.searchIndex) openFirst();
  else indexScript?.addEventListener("load", openFirst);
};
form.onkeydown = (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.isComposing || !step && event.key !== "Escape") return;
  event.preventDefault();
  if (step) {
    if (panel.hidden) showResults();
    const stops = [input, ...panel.querySelectorAll("a"), more];
    stops[stops.indexOf(event.target) + step]?.focus();
  } else {
    input.focus();
    panel.hidden = true;
  }
};
list.onclick = () => {
  panel.hidden = true; // the result may be on this page
  history.replaceState({ query: input.value }, ""); // for Back
};
addEventListener("pageshow", () => { input.value ||= history.state?.query ?? ""; });
for (const type of ["pointerdown", "focusin"]) {
  addEventListener(type, (event) => { panel.hidden ||= !form.contains(event.target); });
}
addEventListener("keydown", (event) => {
  if (event.key !== "/" || event.target === input || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  input.focus();
  input.select();
});
form.hidden = false;
