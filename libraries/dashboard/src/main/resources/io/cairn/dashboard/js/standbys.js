// Shows a job's standbys, and the state that a drain or a rescale copies before the job moves.
import { html } from '../vendor/lit-html.js';
import { table } from './parts.js';
import { bytes, count, duration } from './format.js';

const STATES = { IN_STEP: ['in step', 'good'], COPYING: ['copying', 'warn'], BEHIND: ['behind', 'warn'], MISSING: ['missing', 'warn'] };

const state = (chain) => {
  const [text, tone] = STATES[chain.state] ?? [chain.state, ''];
  return html`<span class="badge ${tone}">${text}</span>`;
};

const COLUMNS = [
  ['chain', (chain) => chain.task],
  ['agent', (chain) => chain.owner],
  ['standby', (chain) => chain.agent ?? '–'],
  ['zone', (chain) => (chain.sameZone ? 'same' : chain.zone ?? '–'), 'wide-only'],
  ['copy', state],
  ['behind', (chain) => (chain.behindMillis ? duration(chain.behindMillis) : '–'), 'number'],
  ['to copy', (chain) => (chain.missingBytes ? bytes(chain.missingBytes) : '–'), 'number'],
  ['last error', (chain) => chain.trouble, 'reason'],
];

/** Draws a card with the standby of each operator chain. The coordinator lists those with problems first. */
export const standbys = ({ standby, state: jobState }) => {
  if (!standby) return '';
  const chains = Object.values(standby.counts).reduce((sum, n) => sum + n, 0);
  const caption = standby.known ? `Standbys, ${count(standby.counts.inStep)} of ${count(chains)} in step` : 'Standbys';
  return html`<section class="card standbys">
    ${table(caption, COLUMNS, standby.tasks, jobState === 'RUNNING' ? 'Not known at the moment.' : `Not known while the job is ${jobState}.`)}
    ${chains > standby.tasks.length ? html`<p class="quiet">and ${count(chains - standby.tasks.length)} more.</p>` : ''}
  </section>`;
};

/** Draws the progress of a drain, a rescale or an upgrade that is copying state, or waiting for slots. */
export const moving = ({ move }) => {
  if (!move) return '';
  const name = html`<strong>${{ RESCALE: 'Rescale', UPGRADE: 'New version' }[move.kind] ?? 'Drain'}:</strong>`;
  if (!move.fits) return html`<p class="trouble">${name} waits for free slots.</p>`;
  if (move.totalBytes === 0) return html`<p>${name} has no state to copy.</p>`;
  const copied = move.totalBytes - move.missingBytes;
  return html`<p>${name} <span class="meter"><i .style=${`width:${(100 * copied) / move.totalBytes}%`}></i></span>
      ${bytes(copied)} of ${bytes(move.totalBytes)} copied to ${move.targets.join(', ')}. The job keeps running.</p>
    ${move.trouble ? html`<p class="trouble">${move.trouble}</p>` : ''}`;
};
