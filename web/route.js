// The page and its filters are in the address, so that a link shows the same to others: #/tasks?status=failed

// Only `label` can be repeated, so it is always a list.
export function readRoute(hash = location.hash) {
  const [path, ...rest] = hash.replace(/^#\/?/, "").split("?");
  const [page = "", name = ""] = path.split("/").map(decode);
  const query = new URLSearchParams(rest.join("?"));
  return { page, name, query: { ...Object.fromEntries(query), label: query.getAll("label").filter(Boolean) } };
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

// Empty values are left out, and a list repeats its name.
export function queryText(query) {
  const pairs = Object.entries(query).flatMap(([name, values]) => [values].flat().map((value) => [name, value]));
  return String(new URLSearchParams(pairs.filter(([, value]) => value)));
}

// link("tasks", "", { status: "failed" })
export function link(page, name = "", query = {}) {
  const text = queryText(query);
  const path = [page, name].filter(Boolean).map(encodeURIComponent).join("/");
  return `#/${path}${text && `?${text}`}`;
}
