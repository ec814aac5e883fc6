// The page on which an admin sees a job's data: the state of one key, and a sample of an operator's records.
import { html } from '../../vendor/lit-html.js';
import * as lookup from '../lookup.js';
import * as tap from '../tap.js';
import { may } from '../session.js';
import { badge, crumbs } from '../parts.js';

/** This many checkpoints are read, to offer the retained ones among them. */
const CHECKPOINTS = 120;

export const title = (data) => (data ? `Inspect ${data.job.name}` : 'Inspect');

export const queries = ({ job }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  return {
    job: { path: `jobs/${job}?operator=-`, when: mine },
    list: { path: `jobs/${job}/checkpoints?limit=${CHECKPOINTS}`, when: mine },
    kept: { path: `jobs/${job}/savepoints`, when: mine },
  };
};

/** Ends the tap and forgets all data, so that neither another job's page nor the next user shows it. */
export const leave = () => {
  lookup.forget();
  tap.forget();
};

export const view = ({ job, list, kept }, { operator }) => html`
  ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / inspect`)}
  <h1>Inspect ${job.name} ${badge(job.state)}</h1>
  ${may('admin')
    ? html`<p class="quiet">This page shows your users' data. Each look is recorded in the audit log.</p>
      ${lookup.view(job, operator, list.checkpoints, kept.savepoints)}
      ${tap.view(job, operator)}`
    : html`<section class="card"><p>State and records are your users' data, so only an admin may see them.</p></section>`}`;
