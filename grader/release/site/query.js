// This file turns what the reader typed into patterns. It may be a term, a question or a whole pasted failure.

const MAX_WORDS = 80; // keeps a pasted stack trace from freezing the page
const TEST_NAME = /^Test\w+(\d[A-Z])$/i; // a test's name ends with its part
const LAB = /\blab ?(\d+)\b/i;
const ENDINGS = "ations?|ions?|e?ments?|ings?|ies|ied|ed|es|ly|e|y|s";
const INFLECTED = new RegExp(`^(.{3,}?)(?:${ENDINGS})$`, "i");

// FILLER holds the words that say nothing about a query's topic, including the pieces of contractions.
const FILLER = new Set(`a about also am an and any are aren as at be been but by can cannot could did didn do does
  doesn don even for from had has have how i if in into is isn it its just ll many may me mean means much must my need
  no not of on only or our please really s should so some still t than that the their them then there these they this
  to use ve very want was we were what when where which while who why will with would you your`.split(/\s+/));

// SPELLINGS pairs the places where American and British spelling differ with a pattern that matches both.
const SPELLINGS = [
  [/(?<=..[iy])[sz]/gi, "[sz]"],
  [/(?<=...)ou?r/gi, "ou?r"],
  [/(?<=..t)(er|re)$/gi, "(?:er|re)"],
  [/dge?m/gi, "dge?m"],
  [/^gr[ae]y/gi, "gr[ae]y"],
];

const wordsOf = (text) => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const humpsOf = (name) => name.split(/(?<=[a-z])(?=[A-Z])/);
const singular = (word) => word.replace(/(.{2}[^s])s$/, "$1");
const eitherSpelling = (word) => SPELLINGS.reduce((text, [place, both]) => text.replace(place, both), word);

// keyOf returns the same string for names that differ only in case, spacing, punctuation or spelling.
const keyOf = (name) => wordsOf(name).join("").toLowerCase().replaceAll("z", "s").replaceAll("our", "or");

// patternOf matches a word's other forms, so "submitted" finds "submitting" and "commitIndex" finds "commit index".
// It also matches the start of a longer word, because the reader may still be typing.
function patternOf(word) {
  const loosely = (text) => humpsOf(text).map(eitherSpelling).join(" ?");
  const start = `${loosely(singular(word))}s?`;
  const stem = (word.match(INFLECTED)?.[1] ?? word).replace(/(?<=..)([glmnprt])\1$/, "$1");
  if (/[^a-z]/i.test(word) || FILLER.has(stem.toLowerCase())) return start;
  return `(?:${loosely(stem)}${stem.at(-1)}?(?:${ENDINGS})?\\b|${start})`;
}

// find returns the matches that start a word, so "ring" is found in "OrderedRing" but not in "during".
function find(text, pattern) {
  const isInWord = (at) => at > 0 && /[a-zA-Z][a-z]|[A-Z]{2}|\d\d/.test(text.slice(at - 1, at + 1));
  if (text.search(pattern) < 0) return []; // much faster than matchAll, which copies the pattern
  return [...text.matchAll(pattern)].filter((match) => !isInWord(match.index));
}

const has = (text, pattern) => find(text, pattern).length > 0;

// namesIn returns the keys of everything in the text that could be a rule's name. Some rules are ordinary words, such
// as Timeout, so such a word counts only if it stands alone ("panic: …") or comes before "violated".
function namesIn(text) {
  const identifiers = wordsOf(text).filter((word) => humpsOf(word).length > 1);
  const violated = text.match(/\b\w+(?= violat)/gi) ?? [];
  return new Set([...text.split(":"), ...identifiers, ...violated].map(keyOf));
}

// parse returns the query for a text.
function parse(text) {
  const typed = wordsOf(text).slice(0, MAX_WORDS);
  const topical = wordsOf(text.replace(LAB, "")).filter((word) => !FILLER.has(word.toLowerCase())).slice(0, MAX_WORDS);
  const words = [...new Set((topical.length > 0 ? topical : typed).map(patternOf))];
  const test = wordsOf(text).find((word) => TEST_NAME.test(word));
  const compile = (source) => new RegExp(source, "gi");
  return {
    key: keyOf(text),
    topic: keyOf(topical.join(" ")),
    names: namesIn(text),
    test: test && compile(`${test}\\b`),
    part: (test?.match(TEST_NAME) ?? text.match(/(?:^|\s|lab)(\d[a-z])\b/i))?.[1].toUpperCase(),
    lab: text.match(LAB)?.[1], // counts as a place to look, not as two words
    words: words.map(compile),
    pairs: words.slice(1).map((word, i) => compile(`${words[i]}\\W{0,3}(?:\\w+ ){0,2}${word}`)),
    phrase: compile(typed.map(patternOf).join("\\W{0,3}")),
    anyWord: compile(words.join("|")),
  };
}
