// Writes the pictures of the dashboard for the documentation, from a new cluster that has worked for some minutes.
//
//   scripts/ci e2e dashboard --screenshots [MINUTES]
import { setTimeout as wait } from "node:timers/promises";
import { inScratchFolder } from "../interop/tools.mjs";
import { desktop, logIn, look, openBrowser, openPage, shows } from "./browser.mjs";
import { prepareCluster, submit, url } from "./cluster.mjs";

const minutes = Number(process.argv[2] ?? 10);
const folder = "docs/images";

const requests = [
  () => submit("vote", { weights: [1, 2, 3], choice: 1 }),
  () => submit("merkle_tree", { public_leaves: [1, 2, 3], hidden_leaves: ["secret1", "secret2"] }),
  () => submit("range_proof", { min: 18, max: 99, value: 42, salt: "something random" }),
  () => submit("vote", { weights: [1, 2, 3], choice: 1 }),
];

// More and fewer requests in turn, and sometimes a wrong one.
async function work() {
  const end = Date.now() + minutes * 60_000;
  for (let i = 0; Date.now() < end; i++) {
    const count = Math.round(6 + 5 * Math.sin(i / 12));
    await Promise.all(Array.from({ length: count }, (_, j) => requests[(i + j) % requests.length]()));
    if (i % 60 === 20) await submit("vote", { weights: [1, 2, 3], choice: 2 });
    await wait(1000);
  }
}

async function picture(page, name, address, selector, text, screen = desktop) {
  await look(page, screen);
  await page.goto(`${url}/#/${address}`);
  await shows(page, selector, text);
  await page.waitForNetworkIdle({ idleTime: 200 });
  await page.screenshot({ path: `${folder}/dashboard-${name}.png` });
  console.log(`wrote ${folder}/dashboard-${name}.png`);
}

await inScratchFolder(async () => {
  prepareCluster();
  await work();
  const browser = await openBrowser();
  try {
    const { page } = await openPage(browser);
    await page.goto(url);
    await logIn(page, process.env.ZKP_API_KEY);
    const { task_id: id } = await submit("vote", { weights: [1, 2, 3], choice: 1 }, { poll: "budget", ballot: "42" });
    await picture(page, "task", `tasks/${id}`, "#head", "completed");
    await picture(page, "circuit", "circuits/vote", "h1", "vote");
    await picture(page, "overview", "", "#latest", "vote", { ...desktop, height: 1032 });
  } finally {
    await browser.close();
  }
});
