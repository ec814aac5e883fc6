// The page of one checkpoint. It shows the checkpoint's critical path, and lists its tasks, the slowest first.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import { gantt } from '../gantt.js';
import { ASK } from '../live.js';
import { offered } from '../session.js';
import { blame, criticalPath } from '../path.js';
import { acks, announce, badge, crumbs, facts, inProgress, table, when } from '../parts.js';
import { bytes, count, dateTime, duration } from '../format.js';
import { nameOf, taskName } from '../names.js';

const DRAWN = 30;
const LISTED = 200;
const BUSY_MILLIS = 1000;
const IDLE_MILLIS = 30_000;
const COMMIT_MILLIS = 2000;

export const title = (data) => (data ? `${data.job.name} #${data.checkpoint.id}` : 'Checkpoint');

export const queries = ({ job, checkpoint }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  // Once its sinks have had time to commit, an ended checkpoint no longer changes with each event of its job.
  const again = (value, change) => (mine(change) && (inProgress(value) || Date.now() < value.requestedAt + value.durationMillis + COMMIT_MILLIS) ? ASK : value);
  return {
    job: { path: `jobs/${job}?operator=-`, every: IDLE_MILLIS, when: mine },
    // A checkpoint in progress is polled, because the event stream does not report uploaded bytes or barriers.
    checkpoint: { path: `jobs/${job}/checkpoints/${checkpoint}`, every: (value) => (value && inProgress(value) ? BUSY_MILLIS : IDLE_MILLIS), merge: again, lasts: true },
  };
};

/**
 * Adds `soFar` to the row of an unfinished task. That is the time that the task has spent in its phase, by the leader's
 * clock.
 */
const soFar = (checkpoint) => (row) =>
  (inProgress(checkpoint) && row.since ? { ...row, soFar: Math.max(0, checkpoint.requestedAt + checkpoint.durationMillis - row.since) } : row);

const cause = (job, checkpoint) => {
  if (!checkpoint.cause) return '';
  const { reason, detail, operator, instance, who } = checkpoint.cause;
  return html`<p class="trouble"><strong>${reason}</strong>${operator ? html` at task <strong>${nameOf(job, operator)}/${instance}</strong>` : ''}${who ? html` by <strong>${who}</strong>` : ''}${detail ? html`: ${detail}` : ''}</p>`;
};

const phase = (task) => (task.aligning ? 'ALIGNING' : task.phase);

const taskLink = (job, { operator, instance }) => html`<a href="#/jobs/${job.id}/operators/${operator}">${nameOf(job, operator)}/${instance}</a>`;

export const view = ({ job, checkpoint }) => {
  const rows = checkpoint.tasks.map(soFar(checkpoint)).sort((one, other) => one.rank - other.rank);
  const lacking = rows.filter((row) => row.phase !== 'ACKED').length;
  return html`
    ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / checkpoint ${checkpoint.id}`)}
    <h1>Checkpoint ${checkpoint.id} ${badge(checkpoint.state)} <span class="spacer"></span>
      ${offered('operator', html`<button class="danger" ?disabled=${!inProgress(checkpoint)} @click=${() => commands.abort(job, checkpoint)}>Abort</button>`)}</h1>
    <section class="card">
      ${announce(`Checkpoint ${checkpoint.id}: ${checkpoint.state}`)}
      ${checkpoint.blamed ? html`<p class="lead">It ${blame(job, checkpoint)}${lacking > 1 ? `, and ${count(lacking - 1)} more ${lacking > 2 ? 'tasks have' : 'task has'} not acknowledged` : ''}.</p>` : ''}
      ${cause(job, checkpoint)}
      ${facts([
        ['acks', acks(checkpoint)],
        ['requested', html`${when(checkpoint.requestedAt)}<br><span class="quiet mono">${dateTime(checkpoint.requestedAt)}</span>`],
        ['duration', duration(checkpoint.durationMillis)],
        ['uploaded', bytes(checkpoint.uploadedBytes)],
        ['state', bytes(checkpoint.stateBytes)],
        ...(checkpoint.overtakenBytes > 0 ? [['in-flight records', bytes(checkpoint.overtakenBytes)]] : []),
        ['kind', checkpoint.kind.toLowerCase()],
        ['attempt', checkpoint.attempt],
        ['base', checkpoint.base ? html`<a href="#/jobs/${job.id}/checkpoints/${checkpoint.base}">#${checkpoint.base}</a>` : 'none: full'],
      ])}
    </section>
    ${criticalPath(job, checkpoint)}
    ${rows.length ? html`<section class="card"><h2>Where the slowest tasks spent their time</h2>${gantt(job, rows.slice(0, DRAWN))}</section>` : ''}
    <section class="card">
      ${table(`Tasks, ${rows.length > LISTED ? `the slowest ${LISTED} of ${count(rows.length)}` : 'slowest first'}`, [
        ['task', (t) => taskLink(job, t)],
        ['agent', (t) => t.agent],
        ['phase', (t) => html`${badge(phase(t))}${t.aligning ? html` <span class="quiet">${t.aligning.blockedChannels}/${t.aligning.inputChannels} channels blocked, awaits ${taskName(job, t.aligning.awaited)}</span>` : ''}${t.trouble ? html` <span class="quiet">${t.trouble}</span>` : ''}`],
        ['since', (t) => (t.soFar === undefined ? '' : duration(t.soFar)), 'number'],
        ['barrier delay', (t) => duration(t.barrierDelayMillis ?? 0), 'number'],
        ['alignment', (t) => duration(t.alignMillis), 'number'],
        ['local', (t) => duration(t.localMillis), 'number'],
        ['upload', (t) => duration(t.uploadMillis), 'number'],
        ['uploaded', (t) => bytes(t.uploadedBytes), 'number'],
        ['state', (t) => bytes(t.stateBytes), 'number'],
      ], rows.slice(0, LISTED), 'The details of this checkpoint’s tasks are no longer kept.')}
    </section>`;
};
