// The page of the savepoints of all jobs with one name, which are kept until a user deletes them.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import { offered } from '../session.js';
import { badge, crumbs, table, when } from '../parts.js';
import { bytes, duration } from '../format.js';

export const title = (data) => (data ? `Savepoints of ${data.job.name}` : 'Savepoints');

export const queries = ({ job }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  // The list includes the savepoints of the other jobs with this name, so a change of any job may affect it.
  return { job: { path: `jobs/${job}?operator=-`, when: mine }, list: { path: `jobs/${job}/savepoints?scope=name`, when: ({ jobs }) => jobs.length > 0 } };
};

const offers = (job) => {
  const off = job.state !== 'RUNNING';
  return offered('operator', html`<span class="actions">
    <button class="primary" ?disabled=${off} @click=${() => commands.savepoint(job)}>Take a savepoint</button>
    <button class="danger" ?disabled=${off} @click=${() => commands.stopWithSavepoint(job)}>Stop with a savepoint</button>
  </span>`);
};

export const view = ({ job, list }) => html`
  ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / savepoints`)}
  <h1>Savepoints of ${job.name} <span class="spacer"></span> ${offers(job)}</h1>
  <section class="card">
    ${table('Kept, newest first', [
      ['name', (s) => s.name],
      ['state', (s) => badge(s.state)],
      ['job', (s) => html`<a href="#/jobs/${s.jobId ?? job.id}">job-${s.jobId ?? job.id}</a>`],
      ['checkpoint', (s) => html`<a href="#/jobs/${s.jobId ?? job.id}/checkpoints/${s.checkpointId}">#${s.checkpointId}</a>`, 'number'],
      ['requested', (s) => when(s.requestedAt)],
      ['by', (s) => s.who, 'reason'],
      ['duration', (s) => duration(s.durationMillis), 'number'],
      ['size', (s) => bytes(s.stateBytes), 'number'],
      ['path', (s) => html`<span class="mono">${s.path}</span>`, 'reason'],
      ['', (s) => offered('operator', html`<button class="danger" @click=${() => commands.deleteSavepoint(job, s)}>Delete</button>`)],
    ], list.savepoints, 'None. One can be taken while the job runs.')}
  </section>`;
