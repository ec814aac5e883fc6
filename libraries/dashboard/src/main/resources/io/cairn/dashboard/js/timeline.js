// Draws checkpoints as bars on a timeline. A bar's height shows the checkpoint's duration, and its colour shows the longest
// step.
import { html } from '../vendor/lit-html.js';
import { clock, duration } from './format.js';
import { inProgress, ticks } from './parts.js';
import { nameOf } from './names.js';
import { blame, legend, toneOf, totalMillis } from './path.js';

const LEAST_SPAN_MILLIS = 60_000;
const TICKS = 5;

/** A list of checkpoints that covers less than this is replaced by the slowest ones of this time. */
const FREQUENT_SPAN_MILLIS = 120_000;
const SLOWEST_SPAN_MILLIS = 300_000;

/**
 * The id of the checkpoint that the user last pointed at. It is described below the timeline; by default the newest
 * checkpoint is.
 */
let pointed = null;

const point = (id) => () => {
  pointed = id;
  document.dispatchEvent(new Event('cairn-draw'));
};

const taskLink = (job, { operator, instance }) => html`<a href="#/jobs/${job.id}/operators/${operator}">${nameOf(job, operator)}/${instance}</a>`;

const waited = (job, checkpoint) => {
  const { cause, reason } = checkpoint;
  if (cause?.operator) return html`${cause.reason} at ${taskLink(job, cause)}${cause.detail ? `: ${cause.detail}` : ''}`;
  return reason || blame(job, checkpoint);
};

const bar = (job, checkpoint, { from, span, most }) => {
  const left = (100 * (checkpoint.requestedAt - from)) / span;
  const width = (100 * totalMillis(checkpoint)) / span;
  const height = 12 + 88 * Math.sqrt(totalMillis(checkpoint) / most);
  const tone = checkpoint.reason ? 'aborted' : inProgress(checkpoint) ? 'running' : toneOf(checkpoint.blamed);
  return html`<a class="bar ${tone}" href="#/jobs/${job.id}/checkpoints/${checkpoint.id}" aria-label="Checkpoint ${checkpoint.id}, ${duration(totalMillis(checkpoint))}" @pointerenter=${point(checkpoint.id)} @focus=${point(checkpoint.id)} .style=${`left:${left.toFixed(2)}%;width:max(5px,${width.toFixed(2)}%);height:${height.toFixed(1)}%`}></a>`;
};

/**
 * Draws the timeline from the newest, the slowest and the aborted checkpoints. The newest must be ordered newest first, as
 * the API lists them. `full` says whether there are older ones.
 */
export const timeline = (job, { newest, slowest, aborted }, full) => {
  const sampled = full && slowest.length > 0 && newest[0].requestedAt - newest.at(-1).requestedAt < FREQUENT_SPAN_MILLIS;
  const recent = sampled ? [...slowest, ...aborted].filter((c) => c.requestedAt > newest[0].requestedAt - SLOWEST_SPAN_MILLIS) : [];
  const checkpoints = recent.length > 0 ? recent.sort((a, b) => b.id - a.id) : newest;
  if (checkpoints.length === 0) return html`<p class="quiet">None yet.</p>`;
  const now = Math.max(...checkpoints.map((c) => c.requestedAt + c.durationMillis));
  const from = Math.min(now - (full && !sampled ? 1000 : LEAST_SPAN_MILLIS), checkpoints.at(-1).requestedAt);
  const span = now - from;
  const scale = { from, span, most: Math.max(sampled ? 1 : Math.min(1000, span / checkpoints.length), ...checkpoints.map(totalMillis)) };
  const shown = checkpoints.find((c) => c.id === pointed) ?? checkpoints[0];
  return html`
    <div class="timeline">
      <span class="scale" aria-hidden="true">${duration(scale.most)}</span>
      ${[...checkpoints].reverse().map((checkpoint) => bar(job, checkpoint, scale))}
    </div>
    ${ticks(from, now, Math.min(TICKS, 1 + Math.floor(span / 1000)))}
    <p class="told"><a href="#/jobs/${job.id}/checkpoints/${shown.id}">#${shown.id}</a> <span class="quiet">${clock(shown.requestedAt)}</span> <strong>${duration(totalMillis(shown))}</strong> ${waited(job, shown)}</p>
    <p class="legend">${legend()}<i class="aborted"></i>aborted${sampled ? ' · each bar is the slowest checkpoint of ten seconds' : ''}</p>`;
};
