// Draws checkpoints as bars on a timeline. A bar's height shows the checkpoint's duration, and its colour shows the slowest
// stage.
import { html } from '../vendor/lit-html.js';
import { clock, duration } from './format.js';
import { inProgress, ticks } from './parts.js';
import { nameOf } from './names.js';

const LEAST_SPAN_MILLIS = 60_000;
const TICKS = 5;

const DOING = {
  BARRIER: ['align', 'waits for a barrier'],
  ALIGNMENT: ['align', 'alignment'],
  LOCAL: ['local', 'writing the snapshot'],
  UPLOAD: ['upload', 'upload'],
};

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
  const { slowest, cause, reason } = checkpoint;
  if (cause?.operator) return html`${cause.reason} at ${taskLink(job, cause)}${cause.detail ? `: ${cause.detail}` : ''}`;
  if (reason) return reason;
  if (!slowest) return '';
  const where = slowest.agent ? ` on ${slowest.agent}` : '';
  return inProgress(checkpoint)
    ? html`waits for ${taskLink(job, slowest)}${where}: ${DOING[slowest.part][1]}`
    : html`waited longest for ${taskLink(job, slowest)}${where}: ${DOING[slowest.part][1]} ${duration(slowest.millis)}`;
};

const bar = (job, checkpoint, { from, span, most }) => {
  const left = (100 * (checkpoint.requestedAt - from)) / span;
  const width = (100 * checkpoint.durationMillis) / span;
  const height = 12 + 88 * Math.sqrt(checkpoint.durationMillis / most);
  const tone = checkpoint.reason ? 'aborted' : inProgress(checkpoint) ? 'running' : (DOING[checkpoint.slowest?.part]?.[0] ?? 'upload');
  return html`<a class="bar ${tone}" href="#/jobs/${job.id}/checkpoints/${checkpoint.id}" aria-label="Checkpoint ${checkpoint.id}, ${duration(checkpoint.durationMillis)}" @pointerenter=${point(checkpoint.id)} @focus=${point(checkpoint.id)} .style=${`left:${left.toFixed(2)}%;width:max(5px,${width.toFixed(2)}%);height:${height.toFixed(1)}%`}></a>`;
};

/**
 * Draws the timeline. The checkpoints must be ordered newest first, as the API lists them. If the list is full, they take
 * the whole width, because frequent ones would otherwise share a few pixels.
 */
export const timeline = (job, checkpoints, full) => {
  if (checkpoints.length === 0) return html`<p class="quiet">None yet.</p>`;
  const now = Math.max(...checkpoints.map((c) => c.requestedAt + c.durationMillis));
  const from = Math.min(now - (full ? 1000 : LEAST_SPAN_MILLIS), checkpoints.at(-1).requestedAt);
  const span = now - from;
  const scale = { from, span, most: Math.max(Math.min(1000, span / checkpoints.length), ...checkpoints.map((c) => c.durationMillis)) };
  const shown = checkpoints.find((c) => c.id === pointed) ?? checkpoints[0];
  return html`
    <div class="timeline">
      <span class="scale" aria-hidden="true">${duration(scale.most)}</span>
      ${[...checkpoints].reverse().map((checkpoint) => bar(job, checkpoint, scale))}
    </div>
    ${ticks(from, now, Math.min(TICKS, 1 + Math.floor(span / 1000)))}
    <p class="told"><a href="#/jobs/${job.id}/checkpoints/${shown.id}">#${shown.id}</a> <span class="quiet">${clock(shown.requestedAt)}</span> <strong>${duration(shown.durationMillis)}</strong> ${waited(job, shown)}</p>
    <p class="legend"><i class="align"></i>alignment <i class="local"></i>snapshot <i class="upload"></i>upload <i class="aborted"></i>aborted</p>`;
};
