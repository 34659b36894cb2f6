// What the overview shows when nodes fail.
import { clusterWith } from "../harness/network.mjs";
import { inspect, open, shows } from "./browser.mjs";
import { cluster, submit, url } from "./cluster.mjs";

// Whether something is drawn on each chart.
const hasCharts = (page) =>
  page.waitForFunction(() => {
    const charts = [...document.querySelectorAll("time-chart canvas")];
    const isDrawn = (canvas) =>
      new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer).some(Boolean);
    return charts.length > 0 && charts.every(isDrawn);
  });

export async function testFailures(inPage) {
  await inPage("the overview shows that the leader is lost, and the next one", async ({ page, t }) => {
    await open(page, `${url}/#/`, "Overview");
    await shows(page, "#health", "Working");
    await inspect(page);
    await hasCharts(page);
    const leader = await page.$eval(".node.leader", (node) => node.dataset.key);
    t.after(() => cluster("start", leader));
    cluster("kill", leader);
    await page.waitForFunction(
      (old) => {
        const now = document.querySelector(".node.leader")?.dataset.key;
        return now && now !== old && document.querySelector(`[data-key="${old}"]`).textContent.includes("unreachable");
      },
      {},
      leader,
    );
    await shows(page, "#problems", leader);
    await inspect(page);
    cluster("start", leader);
    await shows(page, "#health", "Working");
  });
  await inPage("each page warns of a gateway that needs no API keys", async ({ page, t }) => {
    const restart = (withoutKeys) => {
      cluster("stop", "api-gateway");
      clusterWith({ ZKP_NO_API_KEYS: String(withoutKeys) }, "start", "api-gateway");
    };
    t.after(() => restart(false));
    restart(true);
    await open(page, `${url}/#/usage`, "Usage");
    await shows(page, ".problems", "needs no API keys");
    await inspect(page);
  });
  for (const node of ["postgres", "api-gateway"]) {
    await inPage(`without ${node}, the page says what is wrong, and keeps what it showed`, async ({ page, t, allowErrors }) => {
      allowErrors(/Failed to load resource/);
      await submit("vote", { weights: [1, 2, 3], choice: 1 });
      await open(page, url, "Overview");
      await shows(page, "#latest", "vote@1");
      t.after(() => cluster("start", node));
      cluster("stop", node);
      await shows(page, "#problems", node === "postgres" ? "database" : "gateway does not answer");
      await shows(page, "#latest", "vote@1");
      await inspect(page);
      cluster("start", node);
      await shows(page, "#health", "Working");
    });
  }
}
