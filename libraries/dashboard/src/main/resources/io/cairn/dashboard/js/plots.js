// Plots metrics over time, and marks events on them. A plot is plain SVG, so it is complete in the first frame that has its data.
import { html, svg } from '../vendor/lit-html.js';
import { redraw } from './data.js';
import { marks } from './events.js';
import { ticks } from './parts.js';
import { moment } from './format.js';

/** Where the pointer is, as a fraction of a plot's width. All plots of a page give their values for that time. */
let pointed = null;

const point = ({ type, clientX, currentTarget }) => {
  const { left, width } = currentTarget.getBoundingClientRect();
  pointed = type === 'pointerleave' ? null : (clientX - left) / width;
  redraw();
};

/** Returns a round number for the top of the axis, whose half is round too. */
const roundedUp = (most) => {
  const unit = 10 ** Math.floor(Math.log10(most));
  return unit * [1, 2, 3, 4, 6, 8, 10].find((factor) => factor * unit >= most);
};

/** Splits the points where a value is unknown, so that no line crosses a gap. */
const stretches = (points) => {
  const all = [[]];
  points.forEach(([at, value]) => (value === null ? all.push([]) : all.at(-1).push([at, value])));
  return all.filter((stretch) => stretch.length > 0);
};

/**
 * Draws a card with a plot. A point is [milliseconds since 1970, value or null], and `tone` names a CSS colour variable. The time
 * axis runs between `from` and `to`.
 */
export const plot = ({ label, points, format, tone }, { from, to, events }) => {
  const top = roundedUp(Math.max(2, ...points.map(([, value]) => value ?? 0)));
  const x = (at) => ((100 * (at - from)) / (to - from)).toFixed(2);
  const curve = (stretch) => {
    const line = `M${stretch.map(([at, value]) => `${x(at)},${(100 - (100 * value) / top).toFixed(1)}`).join(' L')}`;
    return svg`<path class="area" d="${line} V100 H${x(stretch[0][0])} Z"></path><path class="line" d="${line} h0"></path>`;
  };
  const distance = ([at]) => Math.abs(from + (pointed ?? 1) * (to - from) - at);
  const [at, value] = points.reduce((best, one) => (distance(one) < distance(best) ? one : best));
  return html`<section class="card">
    <div class="heading"><h2>${label}</h2><span class="spacer"></span><span class="reading quiet">${value === null ? 'unknown' : format(value)} at ${moment(at)}</span></div>
    <div class="plot" role="img" aria-label="${label} over time" .style=${`--tone:var(${tone})`}>
      <div class="values">${[top, top / 2, 0].map((one) => html`<span>${format(one)}</span>`)}</div>
      <div class="curves" @pointermove=${point} @pointerleave=${point}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          <path class="grid" d="M0,0 H100 M0,50 H100 M0,100 H100"></path>${stretches(points).map(curve)}
          ${pointed === null ? '' : svg`<path class="cursor" d="M${x(at)},0 V100"></path>`}
        </svg>
        ${marks(events, from, to)}
      </div>
      ${ticks(from, to, 3)}
    </div>
  </section>`;
};
