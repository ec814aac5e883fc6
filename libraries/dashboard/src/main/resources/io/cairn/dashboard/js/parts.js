// Components that several pages use.
import { html } from '../vendor/lit-html.js';
import { ago, bytes, clock, dateTime, day, duration, tone } from './format.js';

/** Makes a screen reader announce the text whenever it changes. Do not pass a text that changes every second, such as an age. */
export const announce = (text) => html`<p class="hidden" role="status">${text}</p>`;

/** These are the states of a checkpoint that completed and was replaced later. Their names would read like failures. */
const NOT_RETAINED = ['SUBSUMED', 'DISCARDED'];

export const badge = (state) => html`<span class="badge ${tone(state)}">${NOT_RETAINED.includes(state) ? 'COMPLETED, not retained' : state}</span>`;

export const when = (wallMillis) =>
  wallMillis ? html`<time datetime=${new Date(wallMillis).toISOString()} title=${dateTime(wallMillis)}>${ago(wallMillis)}</time>` : '';

export const facts = (pairs) => html`
  <dl class="facts">${pairs.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;

/**
 * Draws a table. Each column is [heading, function that returns a row's cell, CSS class]. The class is 'number', 'reason' or
 * 'wide-only'.
 */
export const table = (caption, columns, rows, empty) => html`
  <div class="scroll">
    <table>
      ${caption ? html`<caption>${caption}</caption>` : ''}
      <thead><tr>${columns.map(([name, , kind]) => html`<th scope="col" class=${kind ?? ''}>${name}</th>`)}</tr></thead>
      <tbody>
        ${rows.length === 0
          ? html`<tr><td colspan=${columns.length} class="quiet">${empty}</td></tr>`
          : rows.map((row) => html`<tr>${columns.map(([, cell, kind]) => html`<td class=${kind ?? ''}>${cell(row)}</td>`)}</tr>`)}
      </tbody>
    </table>
  </div>`;

export const acks = (checkpoint) => html`
  <progress max=${checkpoint.taskCount} .value=${checkpoint.acks} aria-label="acks of checkpoint ${checkpoint.id}"></progress>
  ${checkpoint.acks}/${checkpoint.taskCount}`;

/** Draws so many labels of a time axis. If the axis does not lie within today, they have dates in place of seconds. */
export const ticks = (from, to, labels) => {
  const label = (at) => ([from, to].every((end) => day(end) === day(Date.now())) ? clock(at) : `${day(at).slice(5)} ${clock(at).slice(0, 5)}`);
  return html`<div class="ticks" aria-hidden="true">${Array.from({ length: labels }, (none, i) => html`<span>${label(from + ((to - from) * i) / (labels - 1))}</span>`)}</div>`;
};

export const crumbs = (...steps) => html`<nav class="crumbs" aria-label="Breadcrumb">${steps}</nav>`;

const IN_PROGRESS = ['REQUESTING', 'EXECUTING', 'COMMITTING'];

export const inProgress = (checkpoint) => IN_PROGRESS.includes(checkpoint.state);

export const checkpointColumns = (job) => [
  ['id', (c) => html`<a href="#/jobs/${job}/checkpoints/${c.id}">${c.id}</a>`],
  ['kind', (c) => c.kind.toLowerCase(), 'wide-only'],
  ['state', (c) => badge(c.state)],
  ['acks', acks],
  ['requested', (c) => when(c.requestedAt)],
  ['duration', (c) => duration(c.durationMillis), 'number'],
  ['uploaded', (c) => bytes(c.uploadedBytes), 'number'],
  ['state size', (c) => bytes(c.stateBytes), 'number wide-only'],
  ['reason', (c) => html`<div class="clamped" title=${c.reason}>${c.reason}</div>`, 'reason'],
];
