// Draws a checkpoint's critical path, as the coordinators have worked it out.
import { html } from '../vendor/lit-html.js';
import { duration } from './format.js';
import { inProgress, table } from './parts.js';

/** The colour and the name of each phase. */
const PHASES = {
  LOG: ['log', 'Raft log'],
  BARRIER: ['align', 'records before the barrier'],
  LOCAL: ['local', 'snapshot'],
  UPLOAD: ['upload', 'blob store'],
  METADATA: ['upload', 'blob store'],
  COMMIT: ['commit', 'commit'],
};

export const toneOf = (step) => PHASES[step?.phase]?.[0] ?? 'upload';

export const legend = () => [...new Map(Object.values(PHASES))].map(([tone, name]) => html`<i class=${tone}></i>${name} `);

/** Returns the time from the request until the slowest sink had committed. */
export const totalMillis = ({ durationMillis, path }) => durationMillis + (path?.find(({ phase }) => phase === 'COMMIT')?.millis ?? 0);

const what = (job, step) => html`${step.operator ? html`<a href="#/jobs/${job.id}/operators/${step.operator}">${step.what}</a>` : step.what}${step.agent ? ` on ${step.agent}` : ''}`;

/** Says what the checkpoint has waited longest for, or what it lacks. */
export const blame = (job, checkpoint) => {
  const { blamed, reason } = checkpoint;
  if (!blamed) return '';
  if (inProgress(checkpoint)) return html`waits for ${what(job, blamed)}`;
  return reason ? html`lacked ${what(job, blamed)}` : html`waited longest for ${what(job, blamed)}: ${duration(blamed.millis)}`;
};

/** Draws the steps of a completed checkpoint one below the other, each where the one before has ended. */
export const criticalPath = (job, checkpoint) => {
  if (!checkpoint.path?.length) return '';
  const all = checkpoint.path.reduce((sum, { millis }) => sum + millis, 0);
  const percent = (millis) => `${((100 * millis) / all).toFixed(2)}%`;
  const before = (step) => checkpoint.path.slice(0, checkpoint.path.indexOf(step)).reduce((sum, { millis }) => sum + millis, 0);
  return html`<section class="card path">${table(`Critical path, ${duration(totalMillis(checkpoint))} from the request to the commit`, [
    ['step', (step) => what(job, step)],
    ['when', (step) => html`<span class="span"><i class=${toneOf(step)} .style=${`margin-left:${percent(before(step))};width:${percent(step.millis)}`}></i></span>`, 'wide-only'],
    ['time', (step) => duration(step.millis), 'number'],
    ['share', (step) => `${Math.round((100 * step.millis) / all)} %`, 'number'],
  ], checkpoint.path, '')}</section>`;
};
