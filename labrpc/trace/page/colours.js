
// The colours of the bands that show the nodes' states.

const COLOURS = ["s0", "s1", "s2", "s3", "s4", "s5", "s6", "s7"]; // classes in page.css
const MOST_COLOURED = 6; // values of one key

// The roles from the handouts have the same colours in every run, so that students can compare runs at a glance.
const ROLE_FAMILIES = [
  new Map([["follower", "s0"], ["candidate", "s1"], ["leader", "s2"]]),
  new Map([["free", "s6"], ["wants", "s4"], ["held", "s7"]]),
];

// coloursOf assigns a class to each value of each key. A key with many values, such as a term or a clock, alternates
// between two greys. In the result, seen numbers all values of each key, and coloured has those that aren't grey.
function coloursOf(keys, bands) {
  const seen = new Map(keys.map(key => [key, new Map()])), coloured = new Map(keys.map(key => [key, new Map()]));
  for (const band of bands) {
    const values = seen.get(band.key);
    if (!values.has(band.value)) values.set(band.value, values.size);
  }
  const uses = (key, colour) => [...coloured.get(key).values()].includes(colour);

  const reserved = new Set(); // even in a run without a leader, no other value should look like one
  for (const [key, values] of seen) for (const value of values.keys()) {
    const role = value.toLowerCase(), family = ROLE_FAMILIES.find(roles => roles.has(role));
    if (!family || uses(key, family.get(role))) continue;
    coloured.get(key).set(value, family.get(role));
    for (const colour of family.values()) reserved.add(colour);
  }

  // Two keys share a colour only if all colours are in use. Two values of one key never do.
  const spareFor = key => {
    const unused = COLOURS.filter(colour => !keys.some(other => uses(other, colour)));
    return unused.find(colour => !reserved.has(colour)) ?? unused[0] ?? COLOURS.find(colour => !uses(key, colour));
  };
  for (const [key, values] of seen) for (const value of values.keys()) {
    if (values.size <= MOST_COLOURED && !coloured.get(key).has(value)) coloured.get(key).set(value, spareFor(key));
  }

  const classOf = (key, value) => coloured.get(key).get(value) ?? "plain" + seen.get(key).get(value) % 2;
  return {seen, coloured, classOf};
}
