// <time-chart>: values over time, drawn by Chart.js. Its property `data` is
//   { label, times: [Date], series: [{ name, colour, values: [number or null] }], format(value), isStacked, asTable }
// `colour` is the name of a CSS variable. With `asTable`, the same numbers are a table.
import "./chart.min.js"; // sets Chart
import { h, update } from "./dom.js";
import { clockTime, hourAndMinute } from "./format.js";
import { table, row } from "./parts.js";

const darkMode = matchMedia("(prefers-color-scheme: dark)");

// What a chart shows, in words: for screen readers.
export function summary({ label, series, format }) {
  const parts = series.map(({ name, values }) => {
    const known = values.filter((value) => value !== null);
    if (known.length === 0) return `${name}: no values`;
    return `${name}: ${format(known.at(-1))} at the end, from ${format(Math.min(...known))} to ${format(Math.max(...known))}`;
  });
  return `${label}. ${parts.join(". ")}`;
}

class TimeChart extends HTMLElement {
  #data = null;
  #chart = null;

  set data(data) {
    this.#data = data;
    if (this.isConnected) this.#draw();
  }
  connectedCallback() {
    darkMode.addEventListener("change", this.#redraw);
    if (this.#data) this.#draw();
  }
  disconnectedCallback() {
    darkMode.removeEventListener("change", this.#redraw);
    this.#end();
  }

  #end() {
    this.#chart?.destroy();
    this.#chart = null;
  }
  #redraw = () => {
    this.#end();
    this.#draw();
  };

  #draw() {
    if (this.#data.asTable) {
      this.#end();
      update(this, numbers(this.#data));
      return;
    }
    if (!this.#chart) {
      update(this, h("canvas", { role: "img" })); // keeps the canvas of an earlier chart
      this.#chart = new globalThis.Chart(this.firstChild, settings(this.#data));
    }
    this.firstChild.setAttribute("aria-label", summary(this.#data));
    Object.assign(this.#chart.data, content(this.#data));
    this.#chart.update("none");
  }
}
customElements.define("time-chart", TimeChart);

function numbers({ label, times, series, format }) {
  const columns = [{ name: "Time" }, ...series.map(({ name }) => ({ name, class: "number" }))];
  const rows = times.map((time, i) => {
    const values = series.map(({ values }) => (values[i] === null ? "–" : format(values[i])));
    return row(String(time.getTime()), columns, [clockTime(time), ...values]);
  });
  return table(`Table: ${label}`, columns, rows.reverse());
}

const colourOf = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/**
 * A value without neighbours gets a dot, because there may be no line to show it.
 * @param {(number | null)[]} values
 * @param {number} i
 * @returns {boolean}
 */
const standsAlone = (values, i) => !Number.isFinite(values[i - 1]) && !Number.isFinite(values[i + 1]);

function content({ times, series, isStacked }) {
  return {
    labels: times.map((time) => hourAndMinute(time)),
    datasets: series.map(({ name, colour, values }) => ({
      label: name,
      data: values,
      borderColor: colourOf(colour),
      backgroundColor: isStacked ? colourOf(colour) : `${colourOf(colour)}22`,
      fill: series.length === 1,
      pointBackgroundColor: colourOf(colour),
      pointRadius: values.map((_, i) => (standsAlone(values, i) ? 3 : 0)),
    })),
  };
}

function settings({ format, isStacked }) {
  const quiet = colourOf("quiet");
  const font = { family: getComputedStyle(document.body).fontFamily, size: 11 };
  return {
    type: isStacked ? "bar" : "line",
    data: { labels: [], datasets: [] },
    options: {
      animation: false,
      maintainAspectRatio: false,
      interaction: { mode: "index", intersect: false },
      borderWidth: 2,
      borderRadius: 2,
      elements: {
        point: { hitRadius: 8 },
        line: { borderWidth: 2, cubicInterpolationMode: "monotone", spanGaps: true },
        bar: { borderWidth: 0 },
      },
      scales: {
        x: {
          stacked: isStacked,
          grid: { display: false },
          ticks: { color: quiet, font, maxTicksLimit: 6, maxRotation: 0 },
        },
        y: {
          stacked: isStacked,
          beginAtZero: true,
          suggestedMax: 1,
          grid: { color: colourOf("line"), drawBorder: false },
          ticks: { color: quiet, font, maxTicksLimit: 5, precision: 0, callback: (value) => format(value) },
        },
      },
      plugins: {
        legend: { display: false },
        tooltip: { callbacks: { label: ({ dataset, parsed }) => ` ${dataset.label}: ${format(parsed.y)}` } },
      },
    },
  };
}
