// What the overview shows when nodes fail.
import { clusterWith } from "../harness/network.mjs";
import { inspect, logInAgain, open, shows } from "./browser.mjs";
import { api, cluster, submit, url } from "./cluster.mjs";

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
  await inPage("without a leader, the overview says so, and a task says why it waits", async ({ page, t }) => {
    const { leader_id: leader, coordinators } = await api("GET", "/api/v1/cluster");
    const lost = [leader, coordinators.find(({ id }) => id !== leader).id];
    const restore = () => lost.forEach((node) => cluster("start", node));
    t.after(restore);
    for (const node of lost) cluster("kill", node);
    await open(page, url, "Overview");
    await page.waitForSelector('#problems a[href$="#no_leader"]');
    await inspect(page);
    const { task_id: id } = await submit("vote", { weights: [1, 2, 3], choice: 1 });
    await open(page, `${url}/#/tasks/${id}`, "Proof of vote@1");
    await page.waitForSelector("#waiting");
    await inspect(page);
    restore();
    await shows(page, "#head", "completed");
    await shows(page, "#health", "Working");
  });
  await inPage("without the database, a logout says that it has failed, and a new tab waits", async ({ page, t, allowErrors }) => {
    allowErrors(/Failed to load resource/);
    await logInAgain(page, url, process.env.ZKP_API_KEY);
    await open(page, `${url}/#/workers`, "Workers");
    t.after(() => cluster("start", "postgres"));
    cluster("stop", "postgres");
    await shows(page, "#problems", "This page shows the state of");
    await page.click("#logout");
    await shows(page, ".toast", "You are still logged in");
    await page.reload();
    await page.waitForSelector('#problems a[href$="#the-database-is-down"]');
    await inspect(page);
    cluster("start", "postgres");
    await shows(page, "#health", "Working");
  });
  await inPage("the network is not called working while its state cannot be read", async ({ page, allowErrors }) => {
    allowErrors(/Failed to load resource/);
    await open(page, url, "Overview");
    let fail = (request) => request.respond({ status: 502, contentType: "text/html", body: "Bad Gateway" });
    await page.setRequestInterception(true);
    page.on("request", (request) => (request.url().includes("/api/") ? fail(request) : request.continue()));
    await shows(page, "#problems", "status 502");
    fail = (request) => request.abort("timedout");
    await shows(page, "#problems", "The gateway runs, but");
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
      await hasCharts(page);
      cluster("start", node);
      await shows(page, "#health", "Working");
    });
  }
}
