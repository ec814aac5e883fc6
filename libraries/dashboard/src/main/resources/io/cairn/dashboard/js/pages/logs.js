// The page of a job's log. It follows the newest lines that the leader has received from the agents.
import { html } from '../../vendor/lit-html.js';
import { redraw } from '../data.js';
import { taskName } from '../names.js';
import { badge, crumbs, table } from '../parts.js';
import { may } from '../session.js';
import { count, dateTime, moment } from '../format.js';

/** The leader keeps this many lines of a job. */
const LINES = 500;
const EVERY_MILLIS = 2000;
const TONES = { WARN: 'warn', ERROR: 'bad' };

let wanted = '';
/** The lines that stay on the page while the user has paused it. */
let paused = null;

export const title = (data) => (data ? `Logs of ${data.job.name}` : 'Logs');

export const queries = ({ job }) => ({
  job: { path: `jobs/${job}?operator=-` },
  log: { path: `jobs/${job}/logs?limit=${LINES}`, every: EVERY_MILLIS },
});

export const leave = () => {
  wanted = '';
  paused = null;
};

const search = (event) => {
  wanted = event.target.value;
  redraw();
};

const pause = (lines) => {
  paused = paused ? null : lines;
  redraw();
};

const message = ({ logger, text, leftOut, agent }) => html`${logger ? html`<span class="quiet" title=${logger}>${logger.split('.').at(-1)}</span> ` : ''}<span class="data mono">${text}</span>
  ${leftOut ? html`<div class="quiet">Before this line, ${agent} left out ${count(leftOut)}, because there were too many.</div>` : ''}`;

export const view = ({ job, log }) => {
  const fits = (line) => [line.level, line.agent, line.task, taskName(job, line.task), line.logger, line.text].join(' ').toLowerCase().includes(wanted.trim().toLowerCase());
  return html`
    ${crumbs(html`<a href="#/">Jobs</a> / <a href="#/jobs/${job.id}">${job.name}</a> / logs`)}
    <h1>Logs of ${job.name} ${badge(job.state)}</h1>
    <section class="card inspect">
      <form @submit=${(event) => event.preventDefault()}>
        <label class="field"><span>Find a text, a level, a task or an agent</span><input name="find" type="search" .value=${wanted} @input=${search}></label>
        <button type="button" @click=${() => pause(log.lines)}>${paused ? 'Follow' : 'Pause'}</button>
      </form>
      ${may('operator') ? '' : html`<p class="quiet">Messages may quote records, so a viewer sees “…” in their place.</p>`}
      ${table('Newest first', [
        ['time', ({ atMillis }) => html`<time title=${dateTime(atMillis)}>${moment(atMillis)}</time>`],
        ['level', ({ level }) => html`<span class="badge ${TONES[level] ?? 'off'}">${level}</span>`],
        ['agent', ({ agent }) => agent, 'wide-only'],
        ['task', ({ task }) => taskName(job, task), 'wide-only'],
        ['message', message, 'data'],
      ], (paused ?? log.lines).filter(fits).reverse(), wanted ? 'No line fits.' : 'This leader has received no line of the job.')}
    </section>`;
};
