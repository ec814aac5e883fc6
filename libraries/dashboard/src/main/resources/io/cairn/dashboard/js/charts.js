// Draws the charts of a job from the coordinators' history, with the job's events on them.
import { html } from '../vendor/lit-html.js';
import * as curves from './curves.js';
import { redraw } from './data.js';
import { plot } from './plots.js';
import { compact } from './format.js';

const SPANS = [['10 minutes', 600_000], ['3 hours', 10_800_000], ['24 hours', 86_400_000]];
const SHORTEST_MILLIS = SPANS[0][1];

let spanMillis = SHORTEST_MILLIS;

const choose = (millis) => {
  spanMillis = millis;
  redraw();
};

/** Asks for the last day, which gains a point every five minutes. */
export const query = (job) => ({ path: `jobs/${job}/movement?operator=-&span=day`, every: 60_000, optional: true });

/** The points of each answer. An answer gives ages, so its times must be computed only once. */
const days = new WeakMap();

const pointsOf = (job, day) => {
  if (day?.recent && !days.has(day)) days.set(day, curves.remembered(day.recent, Date.now()));
  const fine = curves.of(job.id);
  return [...(days.get(day) ?? []).filter(({ at }) => at < (fine[0]?.at ?? Infinity)), ...fine];
};

export const view = (job, day, events) => {
  const to = Date.now();
  const points = pointsOf(job, day).filter(({ at }) => at >= to - spanMillis);
  if (points.length < 2) return '';
  const axis = { from: spanMillis === SHORTEST_MILLIS ? points[0].at : to - spanMillis, to, events };
  const of = (name) => points.map((point) => [point.at, point.rate === null ? null : point[name]]);
  const kinds = new Set(events.filter(({ lastAt }) => lastAt >= axis.from).map(({ kind }) => kind));
  return html`<div id="charts">
    <div class="heading">
      <div class="actions">${SPANS.map(([name, millis]) => html`<button aria-pressed=${millis === spanMillis} @click=${() => choose(millis)}>${name}</button>`)}</div>
      <span class="spacer"></span><span class="legend">${[...kinds].sort().map((kind) => html`<i data-kind=${kind}></i>${kind} `)}</span></div>
    <div class="columns">
      ${plot({ label: 'Records per second', points: of('rate'), format: compact, tone: '--accent' }, axis)}
      ${points.some((point) => point.left) ? plot({ label: 'Left to read', points: of('left'), format: compact, tone: '--size' }, axis) : ''}
      ${plot({ label: 'Busiest task', points: of('busy'), format: (value) => `${value} %`, tone: '--align' }, axis)}
    </div>
  </div>`;
};
