// Shows the sections that contain all words of the field, the best first. Without this script, the page lists all.
const field = document.querySelector("#words");
const sections = [...document.querySelectorAll("main li")].map((entry) => ({
  entry,
  title: entry.textContent.toLowerCase(),
  text: entry.dataset.text.toLowerCase(),
  excerpt: entry.appendChild(document.createElement("div")),
}));

/**
 * 0 if a word is missing. Words in the title count more, and so do words that stand together.
 * @param {{ title: string, text: string }} section
 * @param {string[]} words
 * @returns {number}
 */
function scoreOf({ title, text }, words) {
  if (!words.every((word) => title.includes(word) || text.includes(word))) return 0;
  return 1 + 2 * words.filter((word) => title.includes(word)).length + words.length * text.includes(words.join(" "));
}

/**
 * The text around the first find, which is marked.
 * @param {{ entry: HTMLElement, text: string }} section
 * @param {string[]} words
 * @returns {(string | Node)[]}
 */
function excerptOf({ entry, text }, words) {
  const found = [words.join(" "), ...words].find((word) => text.includes(word));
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

function search() {
  const words = field.value.toLowerCase().match(/[^\s"`]+/g) ?? [];
  const found = sections
    .map((section) => ({ ...section, score: scoreOf(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  for (const section of found) section.excerpt.replaceChildren(...excerptOf(section, words));
  document.querySelector("main ul").replaceChildren(...found.map(({ entry }) => entry));
  document.querySelector("#found").textContent = `${found.length} of ${sections.length} sections`;
}

document.querySelector("#search").hidden = false;
field.addEventListener("input", search);
search();
field.focus();
