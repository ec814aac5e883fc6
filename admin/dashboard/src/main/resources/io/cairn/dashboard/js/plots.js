// Plots metrics over time with the library uPlot. The pages also show the numbers as text, for users who cannot see the
// plots.
import { html } from '../vendor/lit-html.js';
import { ref } from '../vendor/directives/ref.js';
import { clock } from './format.js';

const HEIGHT = 150;
const PHONE = 500;

const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

/**
 * The plots by their elements. A plot listens to the window until it is destroyed. So the plots of a previous page are
 * destroyed when the next plot is drawn.
 */
const drawn = new Map();

const sweep = () => {
  for (const [element, { plot }] of drawn) {
    if (element.isConnected) continue;
    plot.destroy();
    drawn.delete(element);
  }
};

const options = (width, { label, format, tone, step }) => {
  const axis = { stroke: colour('--quiet'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false }, font: '12px system-ui, sans-serif' };
  return {
    width,
    height: HEIGHT,
    cursor: { sync: { key: 'cairn' }, y: false, drag: { x: false, y: false } },
    legend: { show: false },
    padding: [10, 10, 0, 0],
    scales: { y: { range: (plot, least, most) => [0, most > 0 ? most * 1.15 : 1] } },
    axes: [
      { ...axis, size: 26, gap: 4, grid: { show: false }, space: width < PHONE ? 90 : 110, values: (plot, splits) => splits.map((at) => clock(at * 1000).slice(0, step < 60 ? 8 : 5)) },
      { ...axis, size: 54, space: 34, values: (plot, splits) => splits.map(format) },
    ],
    series: [{}, { label, stroke: colour(tone), fill: `${colour(tone)}22`, width: 1.6, points: { show: false } }],
    hooks: {
      setCursor: [
        (plot) => {
          const value = plot.cursor.idx === null ? null : plot.data[1][plot.cursor.idx];
          plot.root.parentElement.dataset.value = value === null || value === undefined ? '' : `${format(value)} at ${clock(plot.data[0][plot.cursor.idx] * 1000)}`;
        },
      ],
    },
  };
};

/**
 * uPlot takes as long to load as all other scripts together. So it is loaded only after the first page with a plot has been
 * painted.
 */
const AFTER_PAINT_MILLIS = 100;
let asked = false;

const load = () => {
  if (asked) return;
  asked = true;
  const script = document.createElement('script');
  script.src = document.getElementById('plotter').href;
  script.onload = () => document.dispatchEvent(new Event('cairn-draw'));
  script.onerror = () => {
    script.remove();
    asked = false;
  };
  setTimeout(() => document.head.append(script), AFTER_PAINT_MILLIS);
};

const draw = (element, what) => {
  if (!window.uPlot) {
    load();
    return;
  }
  sweep();
  const theme = document.documentElement.dataset.theme;
  const width = element.clientWidth;
  const shown = drawn.get(element);
  const data = [what.points.map(([at]) => at / 1000), what.points.map(([, value]) => value)];
  if (shown?.theme === theme && shown.width === width) {
    if (shown.last !== data[0].at(-1) || shown.count !== data[0].length) shown.plot.setData(data);
  } else {
    shown?.plot.destroy();
    if (width === 0) return;
    drawn.set(element, { plot: new uPlot(options(width, what), data, element), theme, width });
  }
  Object.assign(drawn.get(element), { last: data[0].at(-1), count: data[0].length });
};

/**
 * Draws a plot. `what` is {label, points, format, tone, step}: a point is [milliseconds since 1970, value], `tone` names a
 * CSS colour variable, and `step` is the seconds between points.
 */
export const plot = (what) => html`<div class="plot" role="img" aria-label="${what.label} over time" ${ref((element) => element && draw(element, what))}></div>`;
