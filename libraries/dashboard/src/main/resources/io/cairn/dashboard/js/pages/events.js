// The page of the cluster's timeline. Its filter is part of the address, so that a link can show somebody else the same events.
import { html } from '../../vendor/lit-html.js';
import * as events from '../events.js';
import { submitted } from '../data.js';
import { ticks } from '../parts.js';
import { clock, count, day } from '../format.js';

/** The numbers of events that "Show more" steps through. The last is the limit of the API. */
const LIMITS = [200, 1000, 5000];
const LEAST_SPAN_MILLIS = 60_000;
const SPANS = [['Last hour', 3_600_000], ['Last 24 hours', 86_400_000]];

export const title = () => 'Timeline';

export const queries = (filter) => ({
  timeline: { ...events.query({ limit: LIMITS[0], ...filter }), optional: false },
  jobs: { path: 'jobs', every: 60_000 },
});

const go = (filter) => {
  location.hash = events.address(filter);
};

const apply = (event) => {
  const { since, until, ...others } = submitted(event);
  go({ ...others, since: Date.parse(since), until: Date.parse(until) });
};

/** Draws a choice. It also offers the value of the address, which may be a job or a member that is gone. */
const choice = (label, name, values, filter) => html`<label class="field"><span>${label}</span>
  <select name=${name}><option value="">all</option>
    ${[...new Set([...values, filter[name]])].filter(Boolean).sort().map((value) => html`<option .selected=${value === filter[name]}>${value}</option>`)}</select></label>`;

const time = (label, name, filter) => {
  const at = Number(filter[name]);
  return html`<label class="field grows"><span>${label}</span><input name=${name} type="datetime-local" step="1" .value=${at ? `${day(at)}T${clock(at)}` : ''}></label>`;
};

/** Draws a lane for each kind of event, so that one sees at a glance when something happened. */
const lanes = ({ events: all, omitted }, { since, until }) => {
  const to = Number(until) || Math.max(Date.now(), ...all.map(({ lastAt }) => lastAt));
  const from = Math.min(to - LEAST_SPAN_MILLIS, (!omitted && Number(since)) || Math.min(...all.map(({ at }) => at)));
  const lane = (kind) => {
    const own = all.filter((event) => event.kind === kind);
    return own.length ? html`<span class="quiet">${kind}</span><div class="lane">${events.marks(own, from, to)}</div>` : '';
  };
  return html`<div class="lanes" aria-hidden="true">${events.KINDS.map(lane)}<span></span>${ticks(from, to, 5)}</div>`;
};

const older = ({ events: all, omitted }, filter) => {
  const limit = LIMITS.find((one) => one > all.length);
  return omitted ? html`<p class="quiet">Older events that fit: ${count(omitted)}. ${limit ? html`<a href=${events.address({ ...filter, limit })}>Show more</a>` : 'Narrow the filter to see them.'}</p>` : '';
};

export const view = ({ cluster, timeline, jobs: { jobs } }, filter) => html`
  <h1>Timeline <span class="spacer"></span><div class="actions">
    ${SPANS.map(([name, millis]) => html`<button @click=${() => go({ ...filter, since: Date.now() - millis, until: 0 })}>${name}</button>`)}
    <button @click=${() => go({})}>Everything</button></div></h1>
  <section class="card inspect">
    <form @submit=${apply}>
      ${choice('Job', 'job', jobs.map(({ name }) => name), filter)}
      ${choice('Member', 'member', [...cluster.members, ...cluster.agents].map(({ id }) => id), filter)}
      ${choice('Kind', 'kind', events.KINDS, filter)}
      ${time('Since (your local time)', 'since', filter)}
      ${time('Until', 'until', filter)}
      <button class="primary">Filter</button>
    </form>
    ${timeline.events.length ? lanes(timeline, filter) : html`<p class="quiet">No event fits.</p>`}
  </section>
  ${timeline.events.length ? html`<section class="card" id="events">${events.list(timeline.events)}${older(timeline, filter)}</section>` : ''}`;
