// The storage page. It shows the orphaned files in the blob store, and the space that retained checkpoints take.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import { offered } from '../session.js';
import { badge, facts, table } from '../parts.js';
import { bytes, count } from '../format.js';

/** The plan is read rarely, because computing it lists the whole store. */
const PLAN_MILLIS = 60_000;

export const title = () => 'Storage';

export const queries = () => ({
  plan: { path: 'gc/plan', every: PLAN_MILLIS },
  jobs: { path: 'jobs', every: PLAN_MILLIS, optional: true },
});

const jobLink = (jobs, id) => html`<a href="#/jobs/${id}">${jobs?.jobs.find((job) => job.id === id)?.name ?? `job-${id}`}</a>`;

export const view = ({ plan, jobs }) => html`
  <h1>Storage <span class="spacer"></span>
    ${offered('admin', html`<button class="danger" ?disabled=${plan.count === 0} @click=${commands.deleteOrphans}>Delete the orphans</button>`)}
  </h1>
  <section class="card">${facts([['orphans', count(plan.count)], ['their size', bytes(plan.bytes)], ['left for a person', count(plan.keep.length)]])}</section>
  <section class="card">
    ${table('Space of retained checkpoints', [
      ['job', (s) => jobLink(jobs, s.jobId)],
      ['segments held', (s) => bytes(s.liveBytes), 'number'],
      ['newest full size', (s) => bytes(s.stateBytes), 'number'],
      ['amplification', (s) => (s.amplification ? s.amplification.toFixed(2) : ''), 'number'],
    ], plan.space, 'No job has completed a checkpoint.')}
  </section>
  <section class="card">
    ${table('To be deleted', [
      ['path', (f) => html`<span class="mono">${f.path}</span>`],
      ['why', (f) => badge(f.why)],
      ['size', (f) => bytes(f.bytes), 'number'],
      ['', (f) => f.detail, 'reason'],
    ], plan.delete, 'Nothing: no orphan was found.')}
  </section>
  <section class="card">
    ${table('Kept, because the log has no record of them', [
      ['path', (f) => html`<span class="mono">${f.path}</span>`],
      ['size', (f) => bytes(f.bytes), 'number'],
      ['reason', (f) => f.reason, 'reason'],
    ], plan.keep, 'Nothing.')}
  </section>`;
