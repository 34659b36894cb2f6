// In a page of a test: runs the steps that browser.mjs names, and posts their results.
const post = async (message) => {
  const body = JSON.stringify(message);
  return (await fetch(new URL("next", import.meta.url), { method: "POST", body })).text();
};

async function serve() {
  let message = { loaded: location.href };
  for (;;) {
    const step = await post(message);
    try {
      const module = await import(step);
      if (module.destination) return location.assign(module.destination);
      message = { value: await module.default() };
    } catch (error) {
      message = { error: `${error}\n${error?.stack}` };
    }
  }
}
serve();
