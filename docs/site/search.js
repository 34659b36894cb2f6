// Shows the sections that contain all words of the field, the best first. Without this script, the page lists all.
const field = document.querySelector("#words");
const sections = [...document.querySelectorAll("main li")].map((entry) => ({
  entry,
  title: entry.textContent.toLowerCase(),
  text: entry.dataset.text.toLowerCase(),
  excerpt: entry.appendChild(document.createElement("div")),
}));

const FILLERS = new Set("a an are can could do does for how i in is it me my of on should the to we what when where which why with you".split(" "));

/**
 * Leaves out the punctuation and the small words of a question.
 * @type {(query: string) => string[]}
 */
function wordsOf(query) {
  const all = (query.toLowerCase().match(/[^\s"“”`]+/g) ?? []).map((word) => word.replace(/^[('‘¿]+(?=.)|(?<=.)[?!.,:;)'’]+$/g, ""));
  const telling = all.filter((word) => !FILLERS.has(word) && /[\p{L}\d]/u.test(word));
  return telling.length > 0 ? telling : all;
}

/**
 * With its stem, "verifiers" also finds "verifier", and "exporting" finds "export".
 * @type {(word: string) => string}
 */
const stemOf = (word) => word.replace(/(?<=^[a-z]{4,})(ing|ed|s)$/, "");

/**
 * 0 if more than `maxMissing` words are missing. Words in the title count more, and so do words that stand together.
 * @param {{ title: string, text: string }} section
 * @param {string[]} words
 * @param {number} maxMissing
 * @returns {number}
 */
function scoreOf({ title, text }, words, maxMissing) {
  const stems = words.map(stemOf);
  if (stems.filter((stem) => !title.includes(stem) && !text.includes(stem)).length > maxMissing) return 0;
  return 1 + 2 * stems.filter((stem) => title.includes(stem)).length + words.length * text.includes(words.join(" "));
}

/**
 * The text around the first find, which is marked.
 * @param {{ entry: HTMLElement, text: string }} section
 * @param {string[]} words
 * @returns {(string | Node)[]}
 */
function excerptOf({ entry, text }, words) {
  const found = [words.join(" "), ...words, ...words.map(stemOf)].find((word) => text.includes(word));
  if (!found) return [];
  const original = entry.dataset.text;
  const start = text.indexOf(found);
  const end = start + found.length;
  const from = text.lastIndexOf(" ", start - 50) + 1;
  const to = text.indexOf(" ", end + 100);
  const mark = document.createElement("mark");
  mark.textContent = original.slice(start, end);
  const after = to < 0 ? original.slice(end) : `${original.slice(end, to)} …`;
  return [from > 0 ? "… " : "", original.slice(from, start), mark, after];
}

/** @type {(words: string[], maxMissing: number) => typeof sections} */
const ranked = (words, maxMissing) =>
  sections
    .map((section) => ({ ...section, score: scoreOf(section, words, maxMissing) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);

function search() {
  const words = wordsOf(field.value);
  let found = ranked(words, 0);
  const lacksOne = found.length === 0 && words.length > 2;
  if (lacksOne) found = ranked(words, 1);
  for (const section of found) section.excerpt.replaceChildren(...excerptOf(section, words));
  document.querySelector("main ul").replaceChildren(...found.map(({ entry }) => entry));
  document.querySelector("#found").textContent = `${found.length} of ${sections.length} sections${lacksOne ? " have all words but one" : ""}`;
}

document.querySelector("#search").hidden = false;
field.addEventListener("input", search);
search();
field.focus();
