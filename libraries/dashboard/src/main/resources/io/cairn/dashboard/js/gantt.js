// Draws a bar for each task of a checkpoint. A bar shows how long each stage of the task's snapshot took.
import { html } from '../vendor/lit-html.js';
import { bytes, duration } from './format.js';
import { nameOf } from './names.js';

const STAGES = [['waiting', 'waits for a barrier'], ['align', 'records before the barrier'], ['local', 'snapshot'], ['upload', 'upload']];

const FIELDS = { waiting: 'alignMillis', align: 'barrierDelayMillis', local: 'localMillis', upload: 'uploadMillis' };

/** Maps the phase of an unfinished task to the stage that the task is in. */
const DOING = { PENDING: 'waiting', STARTED: 'local', LOCAL: 'upload' };

/**
 * Returns the time that a task has spent in a stage. For the task's current stage, that includes the time since the stage
 * began.
 */
const spent = (row, stage) => (row[FIELDS[stage]] ?? 0) + (row.soFar && DOING[row.phase] === stage ? row.soFar : 0);

const total = (row) => STAGES.reduce((sum, [stage]) => sum + spent(row, stage), 0);

const line = (job, row, most) => html`
  <a class="task ${row.phase === 'ACKED' ? '' : 'open'}" href="#/jobs/${job.id}/operators/${row.operator}" title="${row.phase}, ${bytes(row.uploadedBytes)} uploaded">
    <span class="name">${nameOf(job, row.operator)}/${row.instance} <span class="quiet">${row.agent}</span></span>
    <span class="parts">${STAGES.map(([stage, name]) => (spent(row, stage) ? html`<i class=${stage} title="${name} ${duration(spent(row, stage))}" .style=${`width:${((100 * spent(row, stage)) / most).toFixed(2)}%`}></i>` : ''))}</span>
    <span class="number">${duration(total(row))}</span>
  </a>`;

/** Draws the rows in the given order. The page's table has the same numbers as text. */
export const gantt = (job, rows) => {
  const most = Math.max(1, ...rows.map(total));
  return html`
    <div class="gantt">${rows.map((row) => line(job, row, most))}</div>
    <p class="legend">${STAGES.map(([stage, name]) => html`<i class=${stage}></i>${name} `)}</p>`;
};
