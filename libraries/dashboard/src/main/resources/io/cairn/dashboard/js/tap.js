// Taps an operator, and shows the newest of the sampled records.
import { html } from '../vendor/lit-html.js';
import { inspect } from './api.js';
import { json, nameField, operatorField, redraw, refusal, submitted, text } from './data.js';
import { table } from './parts.js';
import { clock, count, visible } from './format.js';

/** Agents send their samples with their heartbeats, which come about this often. */
const PAUSE_MILLIS = 500;
const MOST_SHOWN = 200;
const ENDED = ['FINISHED', 'FAILED', 'CANCELLED'];

/** The newest tap. Its reader runs for as long as `open` is true. */
let current = null;

const stop = () => {
  if (current?.open) Object.assign(current, { open: false, reason: 'you have stopped the tap' });
};

export const forget = () => {
  stop();
  current = null;
};

const pause = () => new Promise((resume) => { setTimeout(resume, PAUSE_MILLIS); });

const read = async (tap, ask) => {
  let after = 0;
  for (await pause(); tap.open; await pause()) {
    const page = await ask('read', { after });
    if (!tap.open) return;
    after = page.next;
    tap.records += page.entries.filter((entry) => entry.task).length;
    tap.entries = [...page.entries.reverse(), ...tap.entries].slice(0, MOST_SHOWN);
    if (page.ended === 'FAILED') throw new Error(visible(page.reason));
    if (page.ended) Object.assign(tap, { open: false, reason: visible(page.reason) });
    redraw();
  }
};

const start = async (job, event) => {
  const { who, operator, instance, rate, seconds } = submitted(event);
  if (current?.open) {
    stop();
    redraw();
    return;
  }
  const tap = { open: true, entries: [], records: 0, reason: '', failure: '' };
  current = tap;
  redraw();
  let id = '';
  const ask = (what, body) => inspect(job.id, `taps/${id}/${what}`, { who, ...body });
  try {
    const wanted = { who, operator, rate: Number(rate), forMillis: Number(seconds) * 1000, ...(instance ? { instance: Number(instance) } : {}) };
    id = (await inspect(job.id, 'taps', wanted)).tap;
    await read(tap, ask);
  } catch (failure) {
    Object.assign(tap, { open: false, failure: failure.message });
    redraw();
  }
  // If this fails, the leader ends the tap because nobody reads it.
  if (id) await ask('close').catch(() => {});
};

const content = (entry) => {
  if (entry.notice) return html`<strong>${visible(entry.notice)}</strong>`;
  if (entry.trouble) return html`<span class="trouble">not shown: ${visible(entry.trouble)}</span>`;
  return 'value' in entry ? json(entry.value) : html`${text(entry.text)}${entry.cut ? html` <span class="quiet">… (cut)</span>` : ''}`;
};

/** Formats an event time in UTC. A job can give a record any number as its time, even one that is no date. */
const eventTime = ({ timestamp }) => {
  if (timestamp === undefined) return '';
  const time = new Date(typeof timestamp === 'number' ? timestamp : NaN);
  return Number.isNaN(time.getTime()) ? JSON.stringify(timestamp) : time.toISOString().replace('T', ' ');
};

const entries = (tap) => table(tap.entries.length < MOST_SHOWN ? 'Newest first' : `The newest ${MOST_SHOWN}`, [
  ['time', (entry) => clock(entry.at), 'wide-only'],
  ['task', (entry) => html`${entry.task ?? ''}${entry.sideOutput ? html` <span class="badge warn">${visible(entry.sideOutput)}</span>` : ''}`],
  ...(tap.entries.some((entry) => entry.timestamp !== undefined) ? [['event time', eventTime, 'wide-only']] : []),
  ['record', content, 'data'],
], tap.entries, tap.open ? 'No record yet.' : 'No record was sampled.');

const status = (tap) => {
  if (!tap || tap.failure) return '';
  return tap.open ? 'The tap is open …' : `${count(tap.records)} ${tap.records === 1 ? 'record' : 'records'}; ${tap.reason}.`;
};

export const view = (job, operator) => html`
  <section class="card inspect" id="tap">
    <h2>Records <span class="quiet">that an operator emits, or that a sink receives</span></h2>
    <form @submit=${(event) => start(job, event)}>
      ${operatorField(job.operators, operator)}
      <label class="field"><span>Task (optional)</span><input name="instance" type="number" min="0" placeholder="all"></label>
      <label class="field"><span>Records per second</span><input name="rate" type="number" min="1" max="100" value="10" required></label>
      <label class="field"><span>Seconds</span><input name="seconds" type="number" min="1" max="600" value="30" required></label>
      ${nameField()}
      <button class="primary" ?formnovalidate=${current?.open} ?disabled=${ENDED.includes(job.state) && !current?.open}>${current?.open ? 'Stop the tap' : 'Start the tap'}</button>
    </form>
    <p class="quiet" role="status">${status(current)}</p>
    ${refusal(current?.failure)}
    ${current && (current.entries.length || !current.failure) ? entries(current) : ''}
  </section>`;
