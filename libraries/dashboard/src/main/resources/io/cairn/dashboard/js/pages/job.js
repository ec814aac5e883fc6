// The page of one job. It shows the job's graph, the timeline of its checkpoints, and the actions on the job.
import { html } from '../../vendor/lit-html.js';
import * as charts from '../charts.js';
import * as checkpoints from '../checkpoints.js';
import * as commands from '../commands.js';
import * as events from '../events.js';
import * as curves from '../curves.js';
import { delivery, troubles } from '../delivery.js';
import { failures } from '../failures.js';
import * as flame from '../flame.js';
import { graph } from '../flow.js';
import { offered } from '../session.js';
import { moving, standbys } from '../standbys.js';
import { badge, crumbs, table } from '../parts.js';
import { ago, compact, count, duration } from '../format.js';
import { nameOf, titleOf } from '../names.js';

const MOST_TASKS = 200;
const POINT_MILLIS = 10_000;
const PACE_MILLIS = 2000;
const IDLE_MILLIS = 5000;
const ENDED = ['FINISHED', 'FAILED', 'CANCELLED'];

const isUpgrading = (job) => Boolean(job?.upgrade) && !['DONE', 'ROLLED_BACK'].includes(job.upgrade.status);

export const title = (data) => data?.job?.name ?? 'Job';

/** Returns whether the new address only selects another operator of this job. The keyboard focus then stays where it is. */
export const stays = ({ job }, hash) => hash.startsWith(`#/jobs/${job}/operators/`) || hash === `#/jobs/${job}`;

export const queries = ({ job, operator }) => {
  const mine = ({ jobs }) => jobs.some(({ id }) => String(id) === job);
  const tasks = `operator=${operator || '-'}`;
  return {
    // The event stream does not report the progress of copies.
    job: { path: `jobs/${job}?${tasks}`, every: (one) => (one?.standby || one?.move || one?.rescale || isUpgrading(one) ? PACE_MILLIS : IDLE_MILLIS), when: mine },
    ...checkpoints.queries(job, mine),
    progress: { path: `jobs/${job}/movement?${tasks}`, every: PACE_MILLIS, optional: true },
    day: charts.query(job),
    happened: events.query({ job: `id:${job}` }),
  };
};

const actions = (job) => {
  const off = ENDED.includes(job.state);
  return offered('operator', html`
    ${offered('admin', html`<a class="button" href="#/jobs/${job.id}/inspect">Inspect</a>`)}
    <button ?disabled=${off} @click=${() => commands.checkpoint(job)}>Take a checkpoint</button>
    <button ?disabled=${off} @click=${() => commands.pause(job)}>${job.checkpointing === 'PAUSED' ? 'Resume' : 'Pause'} checkpoints</button>
    <button ?disabled=${off} @click=${() => commands.rescale(job)}>Rescale</button>
    <button class="danger" @click=${() => commands.restart(job)}>Restart</button>
    ${job.state === 'FAILED'
    ? html`<button class="danger" @click=${() => commands.cancel(job)}>Cancel the job</button>`
    : html`<button class="danger" ?disabled=${off} @click=${() => commands.stop(job)}>Stop</button>`}`);
};

/** Formats the percentage of an input that has been read. */
const inputRead = (input) => (input && input.read + input.left > 0 ? `${Math.floor((100 * input.read) / (input.read + input.left))} %` : '');

/** Formats a watermark as a time in UTC. */
const watermarkTime = (millis) => (millis ? new Date(millis).toISOString().slice(0, 19).replace('T', ' ') : '');

const paceColumns = (paces) => {
  const of = (show) => (t) => (paces.has(t.task) ? show(paces.get(t.task)) : '');
  return [
    ['busy', of((pace) => html`<span class="meter ${pace.busyPercent >= 80 ? 'full' : ''}"><i .style=${`width:${pace.busyPercent}%`}></i></span> ${pace.busyPercent} %`)],
    ['backpressure', of((pace) => `${pace.blockedPercent} %`), 'number'],
    ['records/s', of((pace) => compact(pace.readPerSecond || pace.emittedPerSecond)), 'number'],
    ['queue', of((pace) => (pace.queuePercent === undefined ? '' : `${pace.queuePercent} %`)), 'number wide-only'],
    ['input read', of((pace) => inputRead(pace.input)), 'number'],
    ...([...paces.values()].some((pace) => pace.timeMillis) ? [['watermark', of((pace) => watermarkTime(pace.timeMillis))]] : []),
  ];
};

/** Draws the tasks of the operator that the user has selected in the graph. */
const tasksView = (job, progress, operator) => {
  const paces = new Map((progress?.tasks ?? []).map((pace) => [pace.task, pace]));
  const rows = (job.placement ?? []).filter((task) => task.operator === operator.id);
  return html`<section class="card chosen">
    <div class="heading"><h2>${titleOf(operator)} <span class="quiet">${operator.kind.toLowerCase()}, ×${operator.parallelism}</span></h2><span class="spacer"></span>
      ${offered('operator', html`<button ?disabled=${ENDED.includes(job.state) || operator.fixed} @click=${() => commands.rescale(job, operator)}>Rescale ${nameOf(job, operator.id)}</button>`)}
      ${offered('admin', html`<a class="button" href="#/jobs/${job.id}/inspect/${operator.id}">Inspect ${nameOf(job, operator.id)}</a>`)}
      <a class="button" href="#/jobs/${job.id}">Close</a></div>
    ${table('', [
      ['task', (t) => `${t.operator}/${t.instance}`],
      ['agent', (t) => t.agent],
      ['phase', (t) => badge(t.phase)],
      ...(paces.size ? paceColumns(paces) : []),
    ], rows.slice(0, MOST_TASKS), 'Not placed yet.')}
    ${rows.length > MOST_TASKS ? html`<p class="quiet">and ${count(rows.length - MOST_TASKS)} more; "cairn job show" lists all.</p>` : ''}
  </section>`;
};

const metric = (name, value, tone = '') => html`<div><dd class=${tone}>${value}</dd><dt>${name}</dt></div>`;

const left = (progress) => {
  if (!progress?.input) return '';
  if (progress.input.left === 0) return 'nothing';
  return progress.caughtUpInMillis === undefined ? compact(progress.input.left) : duration(Math.round(progress.caughtUpInMillis / 1000) * 1000);
};

/** Shows the wait for a commit at the sink where it is longest. */
const waits = (progress) => {
  const [worst] = (progress?.health?.commits ?? []).filter(({ records }) => records > 0).sort((a, b) => b.p99Millis - a.p99Millis);
  const missed = progress?.troubles?.some(({ kind }) => kind === 'commit-goal');
  return worst ? html`${metric('median wait for a commit', duration(worst.medianMillis))}${metric('99th percentile', duration(worst.p99Millis), missed ? 'bad' : '')}` : '';
};

const metrics = (job, progress, list) => html`<dl class="figures">
  ${metric('records per second', progress?.recordsPerSecond === undefined ? '–' : compact(progress.recordsPerSecond))}
  ${progress?.input && !job.failing ? metric(progress.caughtUpInMillis === undefined ? 'left to read' : 'until caught up', left(progress)) : ''}
  ${metric('last checkpoint', job.lastCompletedAt ? ago(job.lastCompletedAt) : 'none yet')}
  ${waits(progress)}
  ${list.summary?.end_to_end_duration.count ? metric('median duration', duration(list.summary.end_to_end_duration.p50)) : ''}
  ${metric('tasks running', `${job.runningTasks} of ${job.tasks}`)}
  ${metric('restarts', job.restarts, job.failing ? 'bad' : '')}
</dl>`;

const UPGRADE_STEPS = {
  PREPARING: 'is being prepared while the old version runs',
  CUTTING: 'takes the checkpoint at which the old version stops',
  STARTING: 'has started the new version, and waits for its first checkpoint',
  ROLLED_BACK: 'was rolled back to the old version',
};

/** Draws the newest upgrade, unless it has succeeded. */
const upgrade = ({ upgrade: one }) => (UPGRADE_STEPS[one?.status]
  ? html`<p role="status" class=${one.status === 'ROLLED_BACK' ? 'trouble' : ''}><strong>Upgrade ${one.id}</strong>${one.who ? ` by ${one.who}` : ''} ${UPGRADE_STEPS[one.status]}${one.reason ? `: ${one.reason}` : '.'}</p>`
  : '');

/** Sums the job up in one line. The answer about its progress may be older than the one about the job. */
const lead = (job, progress) => {
  const { failing } = job;
  if (failing?.restartLoop) return html`<p class="lead trouble" role="status">It is in a restart loop${failing.operator ? html`: <strong>${nameOf(job, failing.operator)}</strong> keeps failing` : ''}.</p>`;
  return progress?.told && !failing ? html`<p class="lead">${progress.told}</p>` : '';
};

/** The causes of a restart or an end that are no failure. */
const HARMLESS = ['USER', 'MOVED', 'CHANGE', 'JOB_ENDED'];

const reason = (job) => {
  const ended = job.state === 'FINISHED' || job.state === 'CANCELLED';
  const harmless = job.cause ? HARMLESS.includes(job.cause.code) : ended;
  const label = harmless ? (ended ? 'Ended' : 'Last change') : 'Last failure';
  return html`<p class=${harmless || (job.state === 'RUNNING' && !job.failing) ? '' : 'trouble'}><strong>${label}${job.reasonAt ? `, ${ago(job.reasonAt)}` : ''}:</strong> ${job.reason}</p>`;
};

const story = (job, progress) => html`
  ${lead(job, progress)}
  ${troubles(progress)}
  ${upgrade(job)}
  ${job.scaling ? html`<p><strong>Scaling:</strong> ${job.scaling.reason}</p>` : ''}
  ${moving(job)}
  ${progress?.time ? html`<p><strong>Watermark:</strong> ${progress.time}</p>` : ''}
  ${job.waitsFor ? html`<p class="trouble"><strong>Waits:</strong> ${job.waitsFor}</p>` : ''}
  ${job.deploying ? html`<p><strong>Deploying:</strong> ${job.deploying}</p>` : ''}
  ${job.reason ? reason(job) : ''}`;

let lastObserved = null;

const observe = (job, progress) => {
  if (!progress?.recent || progress === lastObserved) return;
  lastObserved = progress;
  const busy = Math.max(0, ...progress.flow.operators.map(({ busyPercent }) => busyPercent));
  curves.observe(job.id, { recent: progress.recent, recordsPerSecond: progress.recordsPerSecond, left: progress.input?.left, busyPercent: busy }, POINT_MILLIS);
};

/** Shows what the operators of a Flink job do. For SQL, these are the lines of its plan. */
const plan = (operators, progress) => {
  const endpointsOf = (id) => progress?.flow?.operators.find((pace) => pace.id === id)?.endpoints ?? [];
  const described = operators.filter(({ description }) => description);
  return described.length === 0 ? '' : html`<section class="card"><h2>Operators</h2>
    ${described.map((operator) => html`<h3>${titleOf(operator)} <span class="quiet">${operator.id}</span></h3>
      ${endpointsOf(operator.id).map(({ name, sink, records }) => html`<p><strong>${name}</strong> has ${sink ? 'written' : 'read'} ${records.toLocaleString('en')} records since its tasks last started.</p>`)}
      ${operator.description.split('\n').slice(1).map((line) => html`<p><code .style=${'overflow-wrap:anywhere'}>${line}</code></p>`)}`)}
  </section>`;
};

export const view = (answers, { operator }) => {
  const { job, list, progress, day, happened } = answers;
  observe(job, progress);
  const chosen = job.operators.find(({ id }) => id === operator);
  return html`
    ${crumbs(html`<a href="#/">Jobs</a> / ${job.name}`)}
    <h1>${job.name} ${badge(job.state)} ${job.failing?.restartLoop ? html`<span class="badge bad">RESTART LOOP</span>` : ''} <span class="since quiet">${job.since ? html`for ${duration(Math.max(1000, Math.floor((Date.now() - job.since) / 1000) * 1000))}` : ''}</span><span class="spacer"></span>
      <div class="actions"><a class="button" href="#/jobs/${job.id}/logs">Logs</a>${actions(job)}</div></h1>
    ${story(job, progress)}
    ${metrics(job, progress, list)}
    <section class="card flow">${graph(job, progress, operator)}</section>
    ${chosen ? tasksView(job, progress, chosen) : ''}
    ${plan(chosen ? [chosen] : job.operators, progress)}
    ${job.failing ? failures(job) : ''}
    ${ENDED.includes(job.state) ? '' : offered('operator', flame.view(job))}
    ${delivery(job, progress)}
    ${standbys(job)}
    ${checkpoints.chart(job, answers)}
    ${job.failing ? '' : failures(job)}
    ${charts.view(job, day, happened?.events ?? [])}
    ${events.card(happened, { job: job.name })}
    ${checkpoints.lists(job, answers)}`;
};
