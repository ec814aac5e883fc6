// Shows how much output a job's stores have accepted, how much is waiting for them, and which records the job has dropped.
import { html } from '../vendor/lit-html.js';
import { table } from './parts.js';
import { bytes, compact, count, duration } from './format.js';
import { nameOf } from './names.js';

const known = (value, show) => (value === undefined ? '–' : show(value));

const oldest = (sink) => Math.max(sink.waitingMillis ?? 0, sink.oldestMillis ?? 0);

/** Joins what is known of each sink's store with the wait for its commits. */
const sinksOf = (health) => {
  const all = new Map();
  [...health.sinks, ...(health.commits ?? [])].forEach((part) => all.set(part.operator, { ...all.get(part.operator), ...part }));
  return [...all.values()];
};

const sinkColumns = (job) => [
  ['sink', (sink) => nameOf(job, sink.operator)],
  ['store', (sink) => sink.store || '–', 'reason'],
  ['delivered', (sink) => known(sink.deliveredRecords, count), 'number'],
  ['records/s', (sink) => known(sink.deliveredPerSecond, compact), 'number'],
  ['waiting', (sink) => known(sink.waitingBytes, bytes), 'number'],
  ['oldest', (sink) => (oldest(sink) ? duration(oldest(sink)) : '–'), 'number'],
  ['median wait', (sink) => known(sink.medianMillis, duration), 'number'],
  ['99th percentile', (sink) => known(sink.p99Millis, duration), 'number'],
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
  const sinks = health ? sinksOf(health) : [];
  if (sinks.length === 0 && lines.length === 0) return '';
  return html`<section class="card">${sinks.length ? table('Delivery since the tasks began', sinkColumns(job), sinks, '') : ''}${lines}</section>`;
};
