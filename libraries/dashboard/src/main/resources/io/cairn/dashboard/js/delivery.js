// Shows how much output a job's stores have accepted, how much is waiting for them, and which records the job has dropped.
import { html } from '../vendor/lit-html.js';
import { table } from './parts.js';
import { bytes, compact, count, duration } from './format.js';
import { nameOf } from './names.js';

const known = (value, show) => (value === undefined ? '–' : show(value));

const sinkColumns = (job) => [
  ['sink', (sink) => nameOf(job, sink.operator)],
  ['store', (sink) => sink.store || '–', 'reason'],
  ['delivered', (sink) => known(sink.deliveredRecords, count), 'number'],
  ['records/s', (sink) => known(sink.deliveredPerSecond, compact), 'number'],
  ['waiting', (sink) => known(sink.waitingBytes, bytes), 'number'],
  ['oldest', (sink) => (sink.waitingMillis ? duration(sink.waitingMillis) : '–'), 'number'],
  ['last error', (sink) => sink.lastError, 'reason'],
];

const LEFT_OUT = [
  ['lateRecords', 'Late records dropped'],
  ['futureRecords', 'Timestamps far ahead of the clock'],
  ['badRecords', 'Bad records left out'],
];

const counts = (job, health) => LEFT_OUT.flatMap(([field, name]) =>
  health[field].map((of) => html`<p><strong>${name}:</strong> ${count(of.total)} at ${nameOf(job, of.operator)}, now ${compact(of.perSecond)}/s</p>`));

/** Draws the job's alarms about its output and its standbys, each with its remedy. Coordinators of older releases report no such alarms. */
export const troubles = (progress) => (progress?.troubles?.length
  ? html`<ul class="alarms">${progress.troubles.map((trouble) => html`<li class=${trouble.severity}><div>${trouble.what}: ${trouble.why}</div><div class="then">${trouble.next}</div></li>`)}</ul>`
  : '');

/** Draws a card with a row for each sink, and the counts of records that were left out. */
export const delivery = (job, progress) => {
  const health = progress?.health;
  const lines = health ? counts(job, health) : [];
  if (!health?.sinks.length && lines.length === 0) return '';
  return html`<section class="card">${health.sinks.length ? table('Delivery since the tasks began', sinkColumns(job), health.sinks, '') : ''}${lines}</section>`;
};
