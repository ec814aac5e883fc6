// The page of the coordinators. It shows the leader, each member's lag and state hash, and a failover as it happens.
import { html } from '../../vendor/lit-html.js';
import * as commands from '../commands.js';
import * as events from '../events.js';
import { picture } from '../picture.js';
import { offered, PREFIX } from '../session.js';
import { badge, table } from '../parts.js';
import { count, duration, moment } from '../format.js';

const SHOWN = 50;
const HEALTH_MILLIS = 2000;
const OF_MEMBERS = { kind: 'leader,member' };

export const title = () => 'Members';

export const queries = () => {
  const led = (change) => change.cluster;
  return {
    members: { path: 'members', every: HEALTH_MILLIS, when: led },
    led: { path: `leaders?limit=${SHOWN}`, every: 30_000, when: led },
    happened: events.query({ ...OF_MEMBERS, limit: events.ON_CARD }),
  };
};

const isGone = (member) => member.verdict === 'UNREACHABLE';

const remove = (member) => offered('admin', html`<button class="danger" @click=${() => commands.removeMember(member)}>Remove</button>`);

const measured = (leaders) => leaders.map((term) => ({ ...term, lasted: (term.endedAt ?? Date.now()) - term.startedAt }));

/** Draws the terms and the gaps between them side by side. Widths show durations, so elections and outages are easy to see. */
const terms = (leaders) => {
  const oldestFirst = [...leaders].reverse();
  const end = Date.now();
  const span = Math.max(1, end - (oldestFirst[0]?.startedAt ?? end));
  const names = [...new Set(oldestFirst.map(({ id }) => id))].sort();
  const part = (tone, name, detail, millis) => html`<span class="reign ${tone}" title="${name}${detail}, ${duration(millis)}" .style=${`flex-grow:${Math.max(0.004, millis / span).toFixed(4)}`}>${millis / span > 0.06 ? name : ''}</span>`;
  return html`<div class="reigns">${oldestFirst.map(({ id, term, lasted, gapMillis }, i) =>
    html`${i > 0 && gapMillis ? part('gap', 'no leader', '', gapMillis) : ''}${part(`tone-${names.indexOf(id) % 5}`, id, `, term ${term}`, lasted)}`)}</div>`;
};

export const view = ({ members, led, happened }) => html`
  <h1>Members <span class="spacer"></span> ${offered('operator', html`<button ?disabled=${members.members.length < 2} @click=${() => commands.transfer(members.members)}>Transfer leadership</button>`)}</h1>
  <section class="card">
    ${picture(members.members, members.leader)}
    <p class="quiet center">Term ${members.term}. Cluster <span class="mono">${members.clusterId}</span></p>
  </section>
  ${events.card(happened, OF_MEMBERS)}
  <section class="card">
    ${table('Coordinators', [
      ['id', (m) => m.id],
      ['role', (m) => (isGone(m) ? '–' : badge((m.role ?? '').toLowerCase()))],
      ['verdict', (m) => badge(m.verdict)],
      ['applied', (m) => (m.appliedIndex === null ? '' : count(m.appliedIndex)), 'number'],
      ['lag', (m) => (m.lag === null || isGone(m) ? '' : count(m.lag)), 'number'],
      ['state hash', (m) => html`<span class="mono">${m.stateHash ?? ''}</span>`, 'wide-only'],
      ['admin', (m) => (PREFIX ? html`<span class="mono">${m.admin}</span>` : html`<a class="mono" href="${location.protocol}//${m.admin}/">${m.admin}</a>`)],
      ['raft', (m) => html`<span class="mono">${m.raft}</span>`, 'wide-only'],
      ['session', (m) => html`<span class="mono">${m.session}</span>`, 'wide-only'],
      ['', (m) => m.detail ?? '', 'reason'],
      ['', remove],
    ], members.members, 'None is known.')}
    <p class="quiet">Equal hashes at equal indexes mean equal state. "cairn member add" and "replace" bring new ones in.</p>
  </section>
  <section class="card">
    <h2>Past leaders</h2>
    ${terms(measured(led.leaders))}
    ${table('', [
      ['since', (c) => moment(c.startedAt)],
      ['term', (c) => c.term, 'number'],
      ['leader', (c) => c.id],
      ['for', (c) => duration(c.lasted), 'number'],
      ['no leader before', (c) => (c.gapMillis ? duration(c.gapMillis) : '–'), 'number'],
      ['cause', (c) => c.cause ?? '', 'reason'],
    ], measured(led.leaders).slice(0, 10), 'Nobody has led yet.')}
  </section>
  <section class="card">
    ${table('Changes of members, newest first', [['when', (c) => moment(c.atMillis)], ['what', (c) => c.what.toLowerCase()], ['coordinator', (c) => c.id], ['raft', (c) => html`<span class="mono">${c.raft}</span>`], ['by', (c) => c.who]], [...members.changes].reverse(), 'None: the members are those that founded the cluster.')}
  </section>`;
