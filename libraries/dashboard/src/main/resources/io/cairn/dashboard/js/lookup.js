// Looks up the state of one key in a checkpoint. The key stays out of the page's address and the browser's history.
import { html } from '../vendor/lit-html.js';
import { inspect } from './api.js';
import { json, nameField, operatorField, redraw, refusal, submitted, text } from './data.js';
import { facts, table, when } from './parts.js';
import { bytes, visible } from './format.js';

/** The coordinator gives up after 20 s, and then says why. */
const PATIENCE_MILLIS = 25_000;

/** More entries than this need scrolling; see `.inspect .rows` in pages.css. */
const FEW_ENTRIES = 6;

/** The newest look-up. An answer is shown only if its look-up is still this one. */
let current = {};

export const forget = () => {
  current = {};
};

const place = (from) => {
  if (from.startsWith('#')) return { checkpoint: Number(from.slice(1)) };
  return from ? { savepoint: from } : {};
};

const lookUp = async (job, event) => {
  const { who, operator, key, from } = submitted(event);
  const mine = { busy: true };
  current = mine;
  redraw();
  try {
    mine.found = await inspect(job.id, 'state', { who, operator, key, ...place(from) }, PATIENCE_MILLIS);
  } catch (failure) {
    mine.failure = failure.message;
  }
  mine.busy = false;
  redraw();
};

/** Draws the entries of a list or a map. They scroll in a box of their own, so that the rest of the page stays in reach. */
const entries = ({ name, value: all }) => html`
  <div class="rows" tabindex="0" role="group" aria-label="Entries of ${visible(name)}">${all.map((entry) => html`<div>${json(entry)}</div>`)}</div>
  ${all.length > FEW_ENTRIES ? html`<div class="quiet">${all.length} entries</div>` : ''}`;

const value = (state) => html`
  ${state.kind !== 'value' && Array.isArray(state.value) ? entries(state) : json(state.value)}
  ${state.truncated ? html`<div class="quiet">and more; "cairn state get" shows them</div>` : ''}`;

const unlessEmpty = (caption, columns, rows = []) => (rows.length ? table(caption, columns, rows, '') : '');

const result = (found) => html`<div class="found">
  <p><strong>Key</strong> ${json(found.key)}</p>
  ${facts([
    [found.savepoint ? `savepoint ${found.savepoint}` : 'checkpoint', html`<a href="#/jobs/${found.jobId}/checkpoints/${found.checkpoint}">#${found.checkpoint}</a>`],
    ['taken', when(found.requestedAt)],
    ['task', visible(found.task ?? '')],
    ['key group', found.keyGroup],
    ['fetched', bytes(found.fetchedBytes)],
  ])}
  ${found.found ? '' : html`<p>The operator has no state for this key in that checkpoint.</p>`}
  ${unlessEmpty('States', [['state', (s) => visible(s.name)], ['kind', (s) => visible(s.kind), 'wide-only'], ['value', value, 'data']], found.states)}
  ${unlessEmpty('Open windows', [['start', (w) => text(w.start ?? '')], ['end', (w) => text(w.end ?? '')], ['value', (w) => json(w.value), 'data']], found.windows)}
  ${unlessEmpty('Timers', [['fires at', (t) => text(t.at ?? '')], ['clock', (t) => `${visible(t.time)} time`], ['name', (t) => text(t.name ?? ''), 'data']], found.timers)}
  ${(found.notes ?? []).map((note) => html`<p class="quiet">${visible(note)}</p>`)}
</div>`;

/** Returns the operators that may have keyed state. */
const keyed = (job) => {
  const some = job.operators.filter(({ id }) => job.edges?.some(({ to, partitioning }) => to === id && partitioning === 'HASH'));
  return some.length ? some : job.operators;
};

/**
 * Draws the choice of a checkpoint. It is a text with suggestions, because the retained checkpoints change every few
 * seconds, which would move the selection of a list.
 */
const fromField = (checkpoints, savepoints) => html`
  <label class="field"><span>#checkpoint or savepoint (optional)</span>
    <input name="from" list="retained" placeholder="the newest" pattern="#[0-9]+|[a-z0-9][a-z0-9\\-]*" autocomplete="off"></label>
  <datalist id="retained">
    ${savepoints.filter(({ state }) => state === 'COMPLETED').map(({ name }) => html`<option value=${name}></option>`)}
    ${checkpoints.filter(({ state }) => state === 'COMPLETED').map(({ id }) => html`<option value="#${id}"></option>`)}
  </datalist>`;

export const view = (job, operator, checkpoints, savepoints) => html`
  <section class="card inspect" id="lookup">
    <h2>State of a key</h2>
    <form @submit=${(event) => lookUp(job, event)}>
      ${operatorField(keyed(job), operator)}
      <label class="field grows"><span>Key; JSON if it has several fields</span><input name="key" required autocomplete="off" spellcheck="false"></label>
      ${fromField(checkpoints, savepoints)}
      ${nameField()}
      <button class="primary">Look it up</button>
    </form>
    <p class="quiet" role="status">${current.busy ? 'An agent reads the checkpoint …' : ''}</p>
    ${refusal(current.failure)}
    ${current.found ? result(current.found) : ''}
  </section>`;
