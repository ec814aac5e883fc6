// The overview page. It shows the alarms, the progress of the running jobs, and the agents.
import { html } from '../../vendor/lit-html.js';
import { repeat } from '../../vendor/directives/repeat.js';
import { alarmsOf } from '../alarms.js';
import * as commands from '../commands.js';
import * as events from '../events.js';
import * as curves from '../curves.js';
import { ASK } from '../live.js';
import { offered } from '../session.js';
import { announce, badge, table, when } from '../parts.js';
import { AHEAD_MILLIS, ago, compact, count, duration } from '../format.js';
import { taskName } from '../names.js';

const POINT_MILLIS = 20_000;
const PACE_MILLIS = 2000;
const SHOWN = 50;
/** The least height of a job's row. */
const ROW_PIXELS = 45;
const AFTER_PAINT_MILLIS = 100;
const ENDED = ['FINISHED', 'FAILED', 'CANCELLED'];
/** A task that is busy at least this much of the time is shown as saturated. */
const FULL_PERCENT = 80;
/** A job's last checkpoint is marked as overdue after this many checkpoint intervals. */
const LATE = 3;
const NAMES = new Intl.Collator('en', { numeric: true });

let filter = '';
let all = false;

export const title = () => 'Jobs';

/**
 * Updates the list of jobs from an event. An event has all data about checkpoints, but a change of a job's state needs a new
 * request.
 */
const merge = (value, { jobs }) => {
  const news = new Map(jobs.map((job) => [job.id, job]));
  if (jobs.some(({ id, state, attempt }) => !value.jobs.some((job) => job.id === id && job.state === state && job.attempt === attempt))) return ASK;
  if (!value.jobs.some(({ id }) => news.has(id))) return value;
  return {
    ...value,
    jobs: value.jobs.map((job) => {
      const now = news.get(job.id);
      if (!now) return job;
      const newer = now.lastCompleted > job.lastCompleted;
      return { ...job, lastCompleted: now.lastCompleted, lastCompletedAt: newer ? Date.now() : job.lastCompletedAt, progress: now.running };
    }),
  };
};

export const queries = () => ({
  jobs: { path: 'jobs', every: 15_000, merge },
  progress: { path: (before) => (before ? 'movement' : 'movement?recent=true'), every: PACE_MILLIS, optional: true },
  health: { path: 'health', every: 3000, optional: true, when: (change) => change.cluster || change.jobs.some(({ state }) => state !== 'RUNNING') },
  happened: events.query({ limit: events.ON_CARD }),
});

/** The last response that was added to the curves. It keeps a redraw from adding the same response again. */
let lastObserved = null;

const observe = (progress, jobs) => {
  if (!progress || progress === lastObserved) return;
  lastObserved = progress;
  progress.jobs.forEach((pace) => curves.observe(pace.id, pace, POINT_MILLIS));
  curves.keepOnly(new Set(jobs.map(({ id }) => id)));
};

/** Formats the `cairn` commands in a text as code. A command is either the whole text, or stands in quotes. */
const command = (text = '') => (text.startsWith('cairn ') ? [text] : text.split(/'(?=cairn )|'/)).map((part) => (part.startsWith('cairn ') ? html`<code>${part}</code>` : part));

const alarmView = (alarm) => html`
  <li class=${alarm.severity} title=${alarm.detail || alarm.why}>
    <div><span class="subject">${alarm.link ? html`<a href=${alarm.link}>${alarm.subject}</a>` : alarm.subject}</span>: ${alarm.what}${alarm.why ? html`: ${alarm.why}` : ''}</div>
    <div class="then">${alarm.since ? html`began ${when(alarm.since)}; ` : ''}${command(alarm.next)}</div>
  </li>`;

const attention = (cluster, jobs, health) => {
  if (!health && !cluster.stale) return html`<p class="calm waiting">…</p>`;
  const alarms = alarmsOf(cluster, jobs, health);
  return html`${announce(alarms.map(({ subject, what }) => `${subject}: ${what}`).join('; ') || 'Nothing needs attention.')}${alarms.length === 0
    ? html`<p class="calm">Nothing. ${cluster.leader?.id} leads, no job is in trouble, every agent is there.</p>`
    : html`<ul class="alarms">${alarms.map(alarmView)}</ul>`}`;
};

const behind = (pace) => {
  if (pace?.delayed) return ['output is delayed', 'bad'];
  if (pace?.aheadMillis > AHEAD_MILLIS) return [`${duration(pace.aheadMillis)} ahead`, ''];
  if (pace?.behindMillis !== undefined && pace.left === undefined) return [duration(pace.behindMillis), ''];
  if (pace?.left === undefined) return ['–', 'quiet'];
  if (pace.left === 0) return ['caught up', 'quiet'];
  if (pace.caughtUpInMillis !== undefined) return [`${duration(Math.max(1000, Math.round(pace.caughtUpInMillis / 1000) * 1000))} to go`, ''];
  return pace.fallsBehind ? ['falls behind', 'bad'] : [`${compact(pace.left)} left`, ''];
};

const busiest = (job, pace) => {
  if (pace?.busyPercent === undefined) return '';
  const tone = pace.busyPercent >= FULL_PERCENT ? 'full' : '';
  return html`<div class="busy ${tone}"><span class="meter"><i .style=${`width:${pace.busyPercent}%`}></i></span><span class="percent">${pace.busyPercent} %</span><span class="task">${taskName(job, pace.busiest)}</span></div>`;
};

const lastCheckpoint = (job) => {
  const running = job.progress?.[0];
  const late = job.lastCompletedAt && job.pace && Date.now() - job.lastCompletedAt > LATE * Math.max(job.pace.everyMillis, 5000);
  return html`<span class="last ${late ? 'bad' : ''}">${job.lastCompletedAt ? ago(job.lastCompletedAt) : job.lastCompleted ? `#${job.lastCompleted}` : 'none yet'}<span class="acks" aria-hidden="true"><i .style=${`width:${running ? (100 * running.acks) / running.taskCount : 0}%`}></i></span></span>`;
};

const row = (job, pace, troubled) => {
  const [text, tone] = job.failing?.restartLoop ? ['restart loop', 'bad'] : behind(pace);
  const points = curves.of(job.id);
  const why = job.waitsFor ?? (troubled ? (pace?.delayed ? pace.told : job.reason || pace?.told) : '');
  return html`<tr class=${troubled ? 'troubled' : ''}>
    <td class="job"><a href="#/jobs/${job.id}">${job.name}</a> ${badge(job.state)}${why ? html`<div class="why" title=${why}>${why}</div>` : ''}</td>
    <td data-label="records/s"><div class="pace"><span class="figure">${pace?.recordsPerSecond === undefined ? '' : compact(pace.recordsPerSecond)}</span>${curves.spark(points, 'rate', 110, 26)}</div></td>
    <td data-label="behind" class=${tone}>${text}</td>
    <td data-label="checkpoint">${lastCheckpoint(job)}</td>
    <td data-label="busiest">${busiest(job, pace)}</td>
  </tr>`;
};

/**
 * Sorts the jobs. Jobs with alarms come first, then jobs with growing lag. Within each group jobs are sorted by name, so
 * that rows do not jump.
 */
const sorted = (jobs, rank) => [...jobs].sort((a, b) => rank(b) - rank(a) || NAMES.compare(a.name, b.name));

const search = (event) => {
  filter = event.target.value;
  document.dispatchEvent(new Event('cairn-draw'));
};

const showAll = () => {
  all = !all;
  document.dispatchEvent(new Event('cairn-draw'));
};

let drawn = false;

/**
 * Returns how many rows to draw. The first draw has only the rows that fit on the screen, and the rest follow after it is
 * painted.
 */
const mostRows = () => {
  if (drawn) return all ? Infinity : SHOWN;
  drawn = true;
  requestAnimationFrame(() => setTimeout(() => document.dispatchEvent(new Event('cairn-draw')), AFTER_PAINT_MILLIS));
  return Math.min(SHOWN, Math.ceil(innerHeight / ROW_PIXELS));
};

const jobsView = (jobs, paces, subjects) => {
  const failed = (job) => subjects.has(job.name) && jobs.findLast(({ name }) => name === job.name) === job;
  const troubled = (job) => failed(job) || !['RUNNING', ...ENDED].includes(job.state);
  const rank = (job) => (troubled(job) ? 2 : paces.get(job.id)?.fallsBehind ? 1 : 0);
  const going = jobs.filter((job) => !ENDED.includes(job.state) || failed(job));
  const found = sorted(going.filter(({ name }) => name.includes(filter.trim())), rank);
  const rows = found.slice(0, mostRows());
  return html`<section class="card wide">
    <div class="heading"><h2>Running <span class="quiet">${going.length}</span></h2>
      ${going.length > 8 ? html`<input type="search" class="search" placeholder="Find a job" aria-label="Find a job by its name" .value=${filter} @input=${search}>` : ''}
      <span class="spacer"></span>
      ${offered('operator', html`<a class="button" href="#/submit">Submit a job</a>`)}</div>
    <div class="scroll"><table class="jobs">
      <thead><tr><th scope="col">job</th><th scope="col" class="pace">records/s</th><th scope="col">behind</th><th scope="col">last checkpoint</th><th scope="col">busiest task</th></tr></thead>
      <tbody>${rows.length ? repeat(rows, ({ id }) => id, (job) => row(job, paces.get(job.id), rank(job) > 0)) : html`<tr><td colspan="5" class="quiet">${filter ? 'No job has such a name.' : 'No job runs. "cairn job submit" submits one.'}</td></tr>`}</tbody>
    </table></div>
    ${found.length > SHOWN ? html`<p><button @click=${showAll}>${all ? `Show the first ${SHOWN}` : `Show all ${found.length}`}</button></p>` : ''}
  </section>`;
};

const endedView = (jobs) => {
  const ended = jobs.filter(({ state }) => ENDED.includes(state)).reverse();
  return ended.length === 0 ? '' : html`<details class="card"><summary>Ended <span class="quiet">${ended.length}</span></summary>
    ${table('', [
      ['job', (job) => html`<a href="#/jobs/${job.id}">${job.name}</a>`],
      ['state', (job) => badge(job.state)],
      ['since', (job) => when(job.since)],
      ['completed', (job) => count(job.counts.completed), 'number wide-only'],
      ['reason', (job) => html`<div class="clamped" title=${job.reason}>${job.reason}</div>`, 'reason'],
    ], ended, '')}</details>`;
};

const drain = (agent) =>
  offered('operator', agent.drain
    ? html`<button @click=${() => commands.undrain(agent)}>Undrain</button>`
    : html`<button class="danger" ?disabled=${agent.state !== 'REGISTERED'} @click=${() => commands.drain(agent)}>Drain</button>`);

const slots = (agent) => html`<span class="meter slots"><i .style=${`width:${(100 * agent.usedSlots) / Math.max(1, agent.slots)}%`}></i></span> ${agent.usedSlots}/${agent.slots}`;

const isExcluded = (agent) => agent.exclusions?.length > 0;

const shownState = (agent) =>
  (agent.state === 'REGISTERED' && agent.exclusions?.some(({ job }) => job === 0) ? 'EXCLUDED' : agent.state);

const exclusions = (agent) => (isExcluded(agent)
  ? html`${agent.exclusions.map(({ job, evidence }) => html`<div>${job ? `job-${job}: ` : ''}${evidence}</div>`)}
    ${offered('operator', html`<button @click=${() => commands.readmit(agent)}>Readmit</button>`)}`
  : '');

const agentsView = (agents) => html`<section class="card">
  ${table('Agents', [
    ['agent', (a) => a.id],
    ['state', (a) => badge(shownState(a))],
    ['since', (a) => when(a.since), 'wide-only'],
    ['address', (a) => html`<span class="mono">${a.host}:${a.port}</span>`, 'wide-only'],
    ...(agents.some((a) => a.zone) ? [['zone', (a) => a.zone ?? '']] : []),
    ...(agents.some((a) => a.pool) ? [['pool', (a) => a.pool ?? 'default']] : []),
    ['slots used', slots],
    ...(agents.some(isExcluded) ? [['excluded because', exclusions, 'reason']] : []),
    ['', drain],
  ], agents, 'No agent has registered. "cairn agent --config FILE" starts one.')}
</section>`;

const pulse = (progress, cluster, jobs, health) => {
  const known = (progress?.jobs ?? []).filter(({ recordsPerSecond }) => recordsPerSecond !== undefined);
  const rate = known.reduce((sum, { recordsPerSecond }) => sum + recordsPerSecond, 0);
  const agents = cluster.agents.filter(({ state }) => state === 'REGISTERED');
  const running = jobs.filter(({ state }) => state === 'RUNNING').length;
  const members = health?.members ?? [];
  const well = members.filter(({ verdict }) => verdict === 'OK').length;
  const metric = (value, name, href) => html`<div><dd>${href ? html`<a href=${href}>${value}</a>` : value}</dd><dt>${name}</dt></div>`;
  return html`<section class="pulse">
    <div class="total"><span class="figure">${known.length ? count(Math.round(rate)) : '…'}</span> <span class="quiet">records per second</span>${curves.spark(curves.sum(POINT_MILLIS), 'rate', 600, 60)}</div>
    <dl>
      ${metric(running, running === 1 ? 'job runs' : 'jobs run')}
      ${metric(`${agents.reduce((n, a) => n + a.usedSlots, 0)} of ${agents.reduce((n, a) => n + a.slots, 0)}`, 'slots used')}
      ${metric(`${agents.length} of ${cluster.agents.length}`, 'agents')}
      ${metric(members.length ? `${well} of ${members.length}` : '…', 'coordinators', '#/members')}
    </dl>
  </section>`;
};

export const view = ({ cluster, jobs: { jobs }, progress, health, happened }) => {
  observe(progress, jobs);
  const paces = new Map((progress?.jobs ?? []).map((pace) => [pace.id, pace]));
  const subjects = new Set((health?.alarms ?? []).flatMap(({ subjects: names }) => names ?? []));
  return html`
    <h1 class="hidden">Jobs</h1>
    ${pulse(progress, cluster, jobs, health)}
    <section class="card"><h2>Needs attention</h2>${attention(cluster, jobs, health)}</section>
    ${jobsView(jobs, paces, subjects)}
    ${endedView(jobs)}
    ${agentsView(cluster.agents)}
    ${events.card(happened, {})}`;
};
