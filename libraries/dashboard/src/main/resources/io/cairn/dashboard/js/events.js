// Draws events of the cluster's timeline. The coordinators keep them, so they include what happened before a page was opened.
import { html } from '../vendor/lit-html.js';
import { clock, count, dateTime, day, moment } from './format.js';

export const KINDS = ['leader', 'member', 'agent', 'exclusion', 'job', 'restart', 'upgrade', 'rescale', 'command', 'alarm', 'checkpoint'];

/** The event stream does not announce every event, so the timeline is polled. */
const EVERY_MILLIS = 3000;

/** A card on another page lists this many events. */
export const ON_CARD = 8;

const encoded = (filter) => String(new URLSearchParams(Object.entries(filter).filter(([, value]) => value)));

/** Returns the address of the timeline's page. A filter has the parameters of `GET timeline`. */
export const address = (filter) => `#/timeline?${encoded(filter)}`.replace(/\?$/, '');

export const query = (filter) => ({ path: `timeline?${encoded(filter)}`, every: EVERY_MILLIS, when: (change) => change.cluster, optional: true });

/** The text of a folded repeat is that of its last time. */
const repeats = (event) => `${count(event.count)} times since ${moment(event.at)}`;

const summary = (event) => `${moment(event.lastAt)} ${event.job || event.member || event.kind}: ${event.text}${event.count > 1 ? ` (${repeats(event)})` : ''}`;

/** Draws the events between two times as marks on a time axis. A folded repeat reaches from its first time to its last. */
export const marks = (events, from, to) => {
  const percent = (at) => Math.max(0, Math.min(100, (100 * (at - from)) / (to - from)));
  return events.filter(({ at, lastAt }) => lastAt >= from && at <= to).map((event) =>
    html`<i class="mark" data-kind=${event.kind} title=${summary(event)} .style=${`left:${percent(event.at).toFixed(2)}%;right:${(100 - percent(event.lastAt)).toFixed(2)}%`}></i>`);
};

const subject = ({ job, jobId, member }) => {
  if (jobId) return html`<a href="#/jobs/${jobId}">${job}</a>`;
  return member ? html`<a href=${address({ member })}>${member}</a>` : job;
};

const line = (event) => html`<li data-kind=${event.kind}>
  <time title=${dateTime(event.lastAt)}>${clock(event.lastAt)}</time>
  <span class="kind">${event.kind}</span>
  <span class="subject">${subject(event)}</span>
  <span class="text">${event.text}
    ${event.job && !event.text.includes(event.member) ? html`<span class="quiet">on ${event.member}</span>` : ''}
    ${event.who ? html`<span class="quiet">by ${event.who}</span>` : ''}
    ${event.checkpoint ? html`<a href="#/jobs/${event.jobId}/checkpoints/${event.checkpoint}">#${event.checkpoint}</a>` : ''}
    ${event.count > 1 ? html`<span class="badge warn">${repeats(event)}</span>` : ''}</span>
</li>`;

/** Lists events under their days, the newest first. */
export const list = (events) => {
  const sorted = [...events].reverse();
  const beginsDay = (i) => i === 0 || day(sorted[i].lastAt) !== day(sorted[i - 1].lastAt);
  return html`<ol class="events">${sorted.map((event, i) => html`${beginsDay(i) ? html`<li class="day">${day(event.lastAt)}</li>` : ''}${line(event)}`)}</ol>`;
};

/** Draws the newest events of an answer, with a link to all that fit the filter. */
export const card = (answer, filter) => (answer?.events.length ? html`<section class="card" id="events">
  <div class="heading"><h2>Latest events</h2><span class="spacer"></span><a href=${address(filter)}>All events</a></div>
  ${list(answer.events.slice(-ON_CARD))}
</section>` : '');
