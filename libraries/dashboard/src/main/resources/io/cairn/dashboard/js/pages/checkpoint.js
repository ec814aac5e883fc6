// The page of one checkpoint. It lists the checkpoint's tasks, the slowest first.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import { gantt } from '../gantt.js';
import { offered } from '../session.js';
import { waitingFor } from '../alarms.js';
import { acks, announce, badge, crumbs, facts, inProgress, table, when } from '../parts.js';
import { bytes, count, dateTime, duration } from '../format.js';
import { nameOf, taskName } from '../names.js';

const DRAWN = 30;
const LISTED = 200;
const BUSY_MILLIS = 1000;
const IDLE_MILLIS = 30_000;

export const title = (data) => (data ? `${data.job.name} #${data.checkpoint.id}` : 'Checkpoint');

export const queries = ({ job, checkpoint }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  return {
    job: { path: `jobs/${job}?operator=-`, every: IDLE_MILLIS, when: mine },
    // A checkpoint in progress is polled, because the event stream does not report uploaded bytes or barriers.
    checkpoint: { path: `jobs/${job}/checkpoints/${checkpoint}`, every: (value) => (value && inProgress(value) ? BUSY_MILLIS : IDLE_MILLIS), when: mine },
  };
};

/**
 * Adds `soFar` to the row of an unfinished task. That is the time that the task has spent in its phase, by the leader's
 * clock.
 */
const soFar = (checkpoint) => (row) =>
  (inProgress(checkpoint) && row.since ? { ...row, soFar: Math.max(0, checkpoint.requestedAt + checkpoint.durationMillis - row.since) } : row);

const total = (row) => row.alignMillis + row.localMillis + row.uploadMillis;

/** The time that a task itself has cost, without the time that it waited for others. */
const own = (row) => row.barrierDelayMillis + row.localMillis + row.uploadMillis;

const slowestFirst = (checkpoint) => {
  const cost = checkpoint.tasks.some((row) => row.barrierDelayMillis > 0) ? own : total;
  const waiting = waitingFor(checkpoint);
  const done = checkpoint.tasks.filter((row) => row.phase === 'ACKED').sort((a, b) => cost(b) - cost(a));
  return [...waiting, ...done].map(soFar(checkpoint));
};

const cause = (job, checkpoint) => {
  if (!checkpoint.cause) return '';
  const { reason, detail, operator, instance, who } = checkpoint.cause;
  return html`<p class="trouble"><strong>${reason}</strong>${operator ? html` at task <strong>${nameOf(job, operator)}/${instance}</strong>` : ''}${who ? html` by <strong>${who}</strong>` : ''}${detail ? html`: ${detail}` : ''}</p>`;
};

const phase = (task) => (task.aligning ? 'ALIGNING' : task.phase);

const awaits = (job, { aligning }) => (aligning ? html`, which awaits the barrier of <strong>${taskName(job, aligning.awaited)}</strong>: ${aligning.blockedChannels} of ${aligning.inputChannels} channels are blocked` : '');

const taskLink = (job, { operator, instance }) => html`<a href="#/jobs/${job.id}/operators/${operator}">${nameOf(job, operator)}/${instance}</a>`;

export const view = ({ job, checkpoint }) => {
  const rows = slowestFirst(checkpoint);
  const waiting = waitingFor(checkpoint);
  return html`
    ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / checkpoint ${checkpoint.id}`)}
    <h1>Checkpoint ${checkpoint.id} ${badge(checkpoint.state)} <span class="spacer"></span>
      ${offered('operator', html`<button class="danger" ?disabled=${!inProgress(checkpoint)} @click=${() => commands.abort(job, checkpoint)}>Abort</button>`)}</h1>
    <section class="card">
      ${announce(`Checkpoint ${checkpoint.id}: ${checkpoint.state}`)}
      ${inProgress(checkpoint) && waiting.length > 0
        ? html`<p class="lead">Waits for ${waiting.length === 1 ? '' : `${count(waiting.length)} tasks, first `}<strong>${taskLink(job, waiting[0])}</strong> on <strong>${waiting[0].agent || 'no agent'}</strong> (${phase(waiting[0])})${awaits(job, waiting[0])}.</p>`
        : ''}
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
