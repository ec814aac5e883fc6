// Draws the coordinators as a live diagram. It shows the leader, the followers, lost members, and a running election.
import { html, svg } from '../vendor/lit-html.js';
import { leadership } from './story.js';
import { announce } from './parts.js';
import { count } from './format.js';

/** A change of leader is pointed out for this long. */
const NEWS_MILLIS = 20_000;

const seconds = (millis) => `${(millis / 1000).toFixed(1)} s`;

/**
 * Returns a short text about the leader. `shown` is the last response of `GET cluster`, which is used until the event stream
 * reports a leader.
 */
const words = (shown) => {
  const now = leadership();
  const leader = now.known ? now.leader : shown.leader?.id;
  if (!leader) return now.electingMillis === null ? 'nobody leads' : `electing, ${seconds(now.electingMillis)}`;
  if (now.sinceMillis !== null && now.sinceMillis < NEWS_MILLIS) return `${leader} leads now`;
  return `${leader} leads`;
};

/** Draws the leader indicator in the header of every page. */
export const leaderChip = (cluster) => {
  const now = leadership();
  const leader = now.known ? now.leader : cluster.leader?.id;
  return html`<a class="chip ${leader ? '' : 'electing'}" href="#/members" title="Term ${now.term || cluster.term}">
    <span class="voters" aria-hidden="true">${cluster.members.map(({ id }) => html`<i class=${id === leader ? 'leads' : ''}></i>`)}</span>
    <span>${words(cluster)}</span>${announce(leader ? `${leader} leads` : 'nobody leads')}
  </a>`;
};

const WIDEST = 560;
const MARGIN = 50;
const ROW = 104;
const MEMBER = 110;

/** Returns the position of each member. The leader is at the top, and the others are in rows below it. */
const placesOf = (members, leader, width) => {
  const perRow = Math.max(1, Math.floor(width / MEMBER));
  const others = members.filter(({ id }) => id !== leader);
  const places = new Map([[leader, { x: width / 2, y: 44 }]]);
  others.forEach(({ id }, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, others.length - row * perRow);
    places.set(id, { x: (width * ((i % perRow) + 0.5)) / inRow, y: 44 + ROW * (row + 1) + 26 });
  });
  return places;
};

const statusText = (member) => {
  if (member.verdict === 'UNREACHABLE') return 'does not answer';
  if (member.role === 'LEADER') return 'leads';
  return member.lag ? `${count(member.lag)} behind` : 'up to date';
};

const memberView = (member, leader, place) => {
  const gone = ['UNREACHABLE', 'DIFFERS', 'FOREIGN'].includes(member.verdict);
  return html`<div class="member ${member.id === leader ? 'leads' : ''} ${gone ? 'gone' : ''}" .style=${`transform:translate(${place.x - 60}px,${place.y - 40}px)`}>
    <span class="disc">${member.id}</span>
    <span class="said">${gone ? statusText(member) : member.id === leader ? 'leads' : statusText(member)}</span>
  </div>`;
};

/** Describes the running election, or the last change of leader that this page has seen. */
const verdict = (majority) => {
  const now = leadership();
  if (!now.leader) return now.electingMillis === null ? '' : html`<p class="news electing">Nobody has led for ${seconds(now.electingMillis)}. ${majority ? 'The others elect' : 'Too few are left to elect'}; tasks go on processing.</p>`;
  if (now.sinceMillis === null) return '';
  return html`<p class="news">${now.leader} took over${now.lost ? ` from ${now.lost}` : ''}. ${now.goOn ? 'No job has restarted since.' : ''}</p>`;
};

/** Draws the diagram. `members` and `reportedLeader` come from the response of `GET members`. */
export const picture = (members, reportedLeader) => {
  const now = leadership();
  const leader = now.known ? now.leader : reportedLeader;
  const width = Math.min(WIDEST, document.documentElement.clientWidth - MARGIN);
  const places = placesOf(members, leader, width);
  const top = places.get(leader);
  const height = Math.max(...[...places.values()].map(({ y }) => y)) + 56;
  const well = members.filter(({ id, verdict: state }) => id !== leader && state !== 'UNREACHABLE');
  return html`
    <div class="coordinators ${leader ? '' : 'electing'}" .style=${`width:${width}px;height:${height}px`}>
      <svg width=${width} height=${height} aria-hidden="true">
        ${leader ? well.map(({ id }) => {
          const { x, y } = places.get(id);
          const path = `M${top.x} ${top.y} L${x} ${y}`;
          return svg`<path class="wire" d=${path}></path><path class="entries" d=${path}></path>`;
        }) : ''}
      </svg>
      ${[...members].sort((a, b) => a.id.localeCompare(b.id)).map((member) => memberView(member, leader, places.get(member.id)))}
    </div>
    ${verdict(2 * well.length > members.length)}`;
};
