// Draws the recent failures of a job. Equal failures form a group, and each group has its times, its tasks and its stack trace.
import { html } from '../vendor/lit-html.js';
import { table, when } from './parts.js';
import { may } from './session.js';
import { count, dateTime, visible } from './format.js';
import { nameOf } from './names.js';

/** Matches the frames of Cairn, of Flink and of the JDK. They are faint, so that those of the job's own code stand out. */
const RUNTIME = /^\tat (io\.cairn\.(?!examples\.)|org\.apache\.flink\.|java\.|jdk\.|sun\.)|^\t\.\.\./;

const traceLine = (line) => {
  const kind = line.startsWith('\t') ? `frame ${RUNTIME.test(line) ? 'quiet' : ''}` : 'thrown';
  return html`<div class=${kind}>${visible(line.trim())}</div>`;
};

const occurrences = (failure) => table('', [
  ['time', (one) => dateTime(one.at)],
  ['task', (one) => one.task || '–'],
  ['agent', (one) => one.agent || '–'],
  ['attempt', (one) => one.attempt, 'number'],
], failure.occurrences, '');

const group = (job, failure, open) => html`<details class="failure" ?open=${open}>
  <summary><span class="badge bad">${count(failure.count)} ×</span> <strong>${nameOf(job, failure.operator)}</strong>
    <span class="what">${visible(failure.reason)}</span> <span class="quiet">${when(failure.occurrences[0].at)}</span></summary>
  <div class="parts">
    ${failure.stackTrace ? html`<div class="trace mono" tabindex="0" role="group" aria-label="Stack trace">${failure.stackTrace.split('\n').map(traceLine)}</div>` : ''}
    <div>${occurrences(failure)}
      ${failure.count > failure.occurrences.length ? html`<p class="quiet">and ${count(failure.count - failure.occurrences.length)} more; the first was ${when(failure.firstAt)}</p>` : ''}</div>
  </div>
</details>`;

/** Draws the card of failures, or nothing if the job has had none. The newest is unfolded while the job is failing. */
export const failures = (job) => (!job.failures?.length ? '' : html`<section class="card" id="failures">
  <div class="heading"><h2>Failures</h2><span class="spacer"></span>
    ${may('operator') ? '' : html`<span class="quiet">Messages may quote records, so a viewer sees “…” in their place.</span>`}</div>
  ${job.failures.map((failure, i) => group(job, failure, i === 0 && Boolean(job.failing)))}
</section>`);
