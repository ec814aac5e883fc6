// The tasks of one checkpoint, each with the time that its parts took.
import { html } from '../vendor/lit-html.js';
import { bytes, duration } from './format.js';

const PARTS = [['waiting', 'waits for the barrier'], ['align', 'alignment'], ['local', 'snapshot'], ['upload', 'upload']];

/** What a task that is not done yet does, as one of the parts above. */
const DOING = { PENDING: 'waiting', STARTED: 'local', LOCAL: 'upload' };

/** How long a task has been in a part: as reported, and since it came into the one it is in. */
const spent = (row, part) => (row[`${part}Millis`] ?? 0) + (row.soFar && (row.aligning ? 'align' : DOING[row.phase]) === part ? row.soFar : 0);

const total = (row) => PARTS.reduce((sum, [part]) => sum + spent(row, part), 0);

const line = (job, row, most) => html`
  <a class="task ${row.phase === 'ACKED' ? '' : 'open'}" href="#/jobs/${job.id}/operators/${row.operator}" title="${row.phase}, ${bytes(row.uploadedBytes)} uploaded">
    <span class="name">${row.operator}/${row.instance} <span class="quiet">${row.agent}</span></span>
    <span class="parts">${PARTS.map(([part, name]) => (spent(row, part) ? html`<i class=${part} title="${name} ${duration(spent(row, part))}" .style=${`width:${((100 * spent(row, part)) / most).toFixed(2)}%`}></i>` : ''))}</span>
    <span class="number">${duration(total(row))}</span>
  </a>`;

/** Rows in their order; the table below has the same numbers. */
export const gantt = (job, rows) => {
  const most = Math.max(1, ...rows.map(total));
  return html`
    <div class="gantt">${rows.map((row) => line(job, row, most))}</div>
    <p class="legend">${PARTS.map(([part, name]) => html`<i class=${part}></i>${name} `)}</p>`;
};
