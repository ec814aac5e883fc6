// The checkpoints on a job's page: their timeline, and the lists of the newest, the slowest and the aborted ones.
import { html } from '../vendor/lit-html.js';
import { redraw } from './data.js';
import { count, duration } from './format.js';
import { badge, checkpointColumns, inProgress, table, when } from './parts.js';
import { blame, totalMillis } from './path.js';
import { timeline } from './timeline.js';

const SHOWN = 60;
const LISTED = 15;
/** The polling interval while a checkpoint is in progress. The event stream does not report the progress of uploads. */
const BUSY_MILLIS = 1000;
const IDLE_MILLIS = 5000;

let chosen = 'newest';

/** The answers that were on the page when the pointer came over the checkpoints. They stay until it leaves. */
let held = null;

window.addEventListener('hashchange', () => {
  held = null;
});

export const queries = (job, mine) => ({
  list: { path: `jobs/${job}/checkpoints?limit=${SHOWN}`, every: (list) => (list?.checkpoints.some(inProgress) ? BUSY_MILLIS : IDLE_MILLIS), when: mine },
  slowest: { path: `jobs/${job}/checkpoints?only=slowest&limit=100`, every: IDLE_MILLIS, optional: true },
  aborted: { path: `jobs/${job}/checkpoints?only=aborted&limit=${LISTED}`, every: IDLE_MILLIS, optional: true },
});

const release = () => {
  if (held === null) return;
  held = null;
  redraw();
};

// Only the pointer's own move counts. A card also leaves the pointer when an alarm appears above it.
document.addEventListener('pointermove', ({ target }) => target.closest?.('.steady') || release());
document.documentElement.addEventListener('pointerleave', release);

const steady = (answers, content) => {
  const hold = ({ pointerType }) => {
    if (pointerType !== 'touch') held ??= answers;
  };
  return html`<section class="card steady" @pointerenter=${hold} @pointermove=${hold}>${content}</section>`;
};

const listsOf = ({ list, slowest, aborted }) => ({ newest: list.checkpoints, slowest: slowest?.checkpoints ?? [], aborted: aborted?.checkpoints ?? [] });

export const chart = (job, answers) => {
  const lists = listsOf(held ?? answers);
  return steady(answers, html`
    <div class="heading"><h2>Checkpoints</h2> ${badge(job.checkpointing)} <span class="quiet">${(held ?? answers).job.pace?.reason ?? ''}</span><span class="spacer"></span>
      <a href="#/jobs/${job.id}/settings">Settings</a> <a href="#/jobs/${job.id}/savepoints">Savepoints</a></div>
    ${timeline(job, lists, lists.newest.length === SHOWN)}`);
};

const slowColumns = (job) => [
  ['id', (c) => html`<a href="#/jobs/${job.id}/checkpoints/${c.id}">${c.id}</a>`],
  ['requested', (c) => when(c.requestedAt)],
  ['until committed', (c) => duration(totalMillis(c)), 'number'],
  ['cause', (c) => blame(job, c), 'reason'],
];

const choose = (name) => () => {
  chosen = name;
  redraw();
};

export const lists = (job, answers) => {
  const rows = listsOf(held ?? answers)[chosen].slice(0, LISTED);
  const { counts } = (held ?? answers).job;
  const caption = {
    newest: `Checkpoints, the last ${rows.length} of ${count(counts.total ?? rows.length)}`,
    slowest: 'The slowest checkpoints of the last day',
    aborted: `Aborted checkpoints, the last ${rows.length} of ${count(counts.aborted)}`,
  }[chosen];
  return steady(answers, html`
    <div class="actions">${['newest', 'slowest', 'aborted'].map((name) => html`<button aria-pressed=${name === chosen} @click=${choose(name)}>${name[0].toUpperCase()}${name.slice(1)}</button>`)}</div>
    ${table(caption, chosen === 'slowest' ? slowColumns(job) : checkpointColumns(job.id), rows, 'None yet.')}`);
};
