// This file orders the entries of the index (see search.go) by how well they answer a query (see query.js).

const TESTING_PAGE = "handouts/testing.html"; // applies to whichever lab the reader is working on
const TYPICAL_LENGTH = 1000; // characters in a section
const CUTOFF = 1 / 3; // an entry that lacks some of the words needs this share of the best score

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const ownText = ({ title, text, terms = [] }) => [title, text, ...terms].join("\n");
const isInPart = (entry, query) => entry.under.startsWith(`${query.part}:`);

// rank returns the entries that match, best first. The rules and the test that the query names come before all others.
function rank(index, query) {
  const candidates = index.map((entry) => {
    const text = `${entry.under}\n${ownText(entry)}`;
    return { entry, counts: query.words.map((word) => find(text, word).length) };
  });
  const weights = weightsOf(candidates, query);
  const introduction = index.find(({ text }) => has(text, query.phrase)); // the index follows the course's order
  const scored = candidates
    .filter(({ entry }) => has(ownText(entry), query.anyWord))
    .map(({ entry, counts }) => ({
      entry,
      hasAll: !counts.includes(0),
      points: score(entry, counts, weights, query) * (entry === introduction ? 1.15 : 1),
    }))
    .sort((a, b) => b.points - a.points);
  const close = scored.filter(({ hasAll, points }) => hasAll || points >= CUTOFF * scored[0].points);

  const ordered = [...new Set([...scored.map(({ entry }) => entry), ...index])];
  const named = [...namedRules(index, query), ...placesOfTest(ordered, query)]
    .sort((a, b) => isInPart(b, query) - isInPart(a, query));
  return {
    entries: [...new Set([...named, ...close.map(({ entry }) => entry)])],
    isApproximate: named.length === 0 && !scored.some(({ hasAll }) => hasAll),
  };
}

const namedRules = (index, query) => index.filter(({ rules }) => rules?.some((rule) => query.names.has(keyOf(rule))));

// placesOfTest returns the entries that mention the query's test, or else the start of the test's part.
function placesOfTest(entries, query) {
  if (!query.test) return [];
  const mentions = entries.filter((entry) => has(ownText(entry), query.test));
  return mentions.length > 0 ? mentions : entries.filter(({ title }) => title.startsWith(`${query.part}:`));
}

// weightsOf returns how informative each word is, as shares that add up to 1. The fewer entries have a word, the more
// it weighs. A word that no entry has weighs nothing.
function weightsOf(candidates, query) {
  const rarities = query.words.map((_, i) => {
    const entries = candidates.filter(({ counts }) => counts[i] > 0).length;
    return entries === 0 ? 0 : Math.log(1 + candidates.length / entries);
  });
  return rarities.map((rarity) => rarity / sum(rarities));
}

// score rates an entry in which the query's words occur counts[i] times.
function score(entry, counts, weights, query) {
  let points = wordPoints(entry, counts, weights, query) + phrasePoints(entry, query);
  if (isInPart(entry, query) || entry.href.includes(`/lab${query.lab}-`)) points *= 1.5;
  return points * importance(entry);
}

// importance tells the places that explain a topic from those that tend to mention it in passing.
function importance({ href }) {
  if (href.includes("/quiz/")) return 0.25;
  if (/#fold-(common-mistakes|rules)/.test(href)) return 0.8;
  return href.startsWith(TESTING_PAGE) ? 1.2 : 1;
}

// wordPoints rewards informative words, especially in the headings or close together. As in BM25, each repetition adds
// less than the last, and a long section needs more of them, because it has many words by chance.
function wordPoints({ title, under, text }, counts, weights, query) {
  const shareIn = (line) => sum(weights.filter((_, i) => counts[i] > 0 && has(line, query.words[i])));
  const damping = 0.8 + 0.4 * text.length / TYPICAL_LENGTH;
  const frequency = sum(counts.map((count, i) => weights[i] * count / (count + damping)));
  const bestParagraph = Math.max(...text.split("\n").map(shareIn));
  const hasPair = (pair, i) => counts[i] > 0 && counts[i + 1] > 0 && has(text, pair);
  const adjacent = sum(query.pairs.map((pair, i) => hasPair(pair, i) ? (weights[i] + weights[i + 1]) / 2 : 0));
  return 50 * frequency + 20 * bestParagraph + 15 * adjacent + 12 * shareIn(`${title} ${under}`);
}

// phrasePoints rewards an entry that has the query as a whole, or whose name the query quotes. Definitions rank above
// mentions.
function phrasePoints({ title, text, terms = [], rules }, query) {
  const isQuery = (name) => [query.key, query.topic].map(singular).includes(singular(keyOf(name)));
  const isQuoted = (name) => wordsOf(name).flatMap(humpsOf).length > 1 && query.key.includes(keyOf(name));
  const heading = title.replace(/^\d+[A-Z]: /, "");
  let points = 0;
  if ([title, ...title.split(": ")].some(isQuery)) points += 60;
  if (terms.some(isQuery)) points += 60;
  if ((rules ?? [heading]).some(isQuoted)) points += 20;
  if (!rules && has(title, query.phrase)) points += 20;
  if (terms.some((term) => has(term, query.phrase))) points += 5;
  if (has(text, query.phrase)) points += 10 + Math.min(find(text, query.phrase).length, 10);
  return points;
}
