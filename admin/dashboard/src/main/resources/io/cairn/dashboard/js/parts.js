// Components that several pages use.
import { html } from '../vendor/lit-html.js';
import * as story from './story.js';
import { ago, bytes, clock, dateTime, duration, tone } from './format.js';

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

/** Draws the events since this page was opened, the newest first. */
export const recentEvents = () => {
  const happened = story.recentEvents();
  return happened.length === 0 ? '' : html`<section class="card"><h2>Since you opened this page</h2>
    <ol class="happened">${happened.slice(0, 12).map(({ at, what, tone: kind, link }) => html`<li class=${kind}><time>${clock(at)}</time> <a href=${link}>${what}</a></li>`)}</ol>
  </section>`;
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
  ['reason', (c) => c.reason, 'reason'],
];
