// The page of a job's checkpoint settings, with the history of their changes.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import { may, offered } from '../session.js';
import { badge, crumbs, table, when } from '../parts.js';

export const title = (data) => (data ? `Settings of ${data.job.name}` : 'Settings');

export const queries = ({ job }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  return {
    job: { path: `jobs/${job}?operator=-`, when: mine },
    settings: { path: `jobs/${job}/settings?limit=50`, when: mine },
    ...(may('operator') ? { code: { path: `jobs/${job}/definition`, when: mine, optional: true } } : {}),
  };
};

const change = (job, [name, value]) => offered('operator', html`<button @click=${() => commands.change(job, name, value)}>Change</button>`);

const definition = (code) => html`<section class="card">
  <h2>Code</h2>
  <p class="mono reason">${code.entryClass}</p>
  ${table('', [['argument', ([name]) => name], ['value', ([, value]) => value, 'reason']], Object.entries(code.arguments), 'It has no arguments.')}
</section>`;

export const view = ({ job, settings, code }) => html`
  ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / settings`)}
  <h1>Settings of ${job.name} ${badge(settings.checkpointing)}</h1>
  <section class="card">
    ${table('In force', [
      ['setting', ([name]) => name],
      ['value', ([, value]) => String(value), 'number'],
      ['submitted with', ([name]) => String(settings.submitted[name] ?? ''), 'number'],
      ['', (entry) => (typeof entry[1] === 'boolean' ? '' : change(job, entry))],
    ], Object.entries(settings.settings), 'None.')}
  </section>
  ${code ? definition(code) : ''}
  <section class="card">
    ${table('Changes, newest first', [
      ['when', (c) => when(c.at)],
      ['who', (c) => c.who, 'reason'],
      ['what', (c) => c.differences.map((d) => html`<div>${d.setting}: ${String(d.from)} → ${String(d.to)}</div>`)],
    ], settings.history, 'Nobody has changed anything.')}
  </section>`;
