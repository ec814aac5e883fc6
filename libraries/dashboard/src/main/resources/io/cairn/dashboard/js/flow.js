// Draws a job's graph: how busy each operator is, how many records flow along each edge, and where there is backpressure.
import { html, svg } from '../vendor/lit-html.js';
import { MIN_ZOOM, carriesDeadLetters, geometryOf, sideName } from './geometry.js';
import { AHEAD_MILLIS, compact, duration } from './format.js';
import { nameOf, titleOf } from './names.js';

const THICKEST = 9;
const BACKPRESSURE_PERCENT = 20;
const QUEUED_PERCENT = 50;

/** The width of the page's content is at most this, as in app.css. */
const WIDEST = 1400;
const PHONE = 640;
/** The margins and paddings of the page on both sides of the graph. */
const MARGIN = 86;
const PHONE_MARGIN = 50;

/** Says how far a watermark is behind the current time, or ahead of it. */
const watermarkLag = (millis) => {
  const lag = Date.now() - millis;
  return lag < -AHEAD_MILLIS ? `${duration(-lag)} ahead` : `${duration(Math.max(0, lag))} behind`;
};

const thickness = (rate, maxRate) => (rate ? 1.5 + ((THICKEST - 1.5) * Math.log10(1 + rate)) / Math.log10(1 + maxRate) : 1.5);

/**
 * Returns whether records queue up on an edge. They do if the receiver's buffers are filling up. They also do if the sender
 * is under backpressure, and the receiver is either the bottleneck or under backpressure itself.
 */
const isQueued = (from, to, bottleneck) =>
  (to?.queuePercent ?? 0) >= QUEUED_PERCENT || ((from?.blockedPercent ?? 0) >= BACKPRESSURE_PERCENT && (to?.id === bottleneck || (to?.blockedPercent ?? 0) >= BACKPRESSURE_PERCENT));

const edgeView = (job, { edge, shape, from, to, rate }, maxRate, bottleneck) => {
  const speed = rate ? Math.ceil((3 * Math.log10(1 + rate)) / Math.log10(1 + maxRate)) : 0;
  const width = thickness(rate, maxRate).toFixed(1);
  return svg`<g class="edge ${isQueued(from, to, bottleneck) ? 'queued' : ''} ${carriesDeadLetters(edge) ? 'dead-letters' : ''}">
    <title>${nameOf(job, edge.from)} → ${nameOf(job, edge.to)}${edge.side ? ` (${sideName(edge)})` : ''}${rate === undefined ? '' : `: ${compact(rate)} records/s`}${to ? `; ${to.queuePercent} % of the buffers before ${nameOf(job, edge.to)} are full` : ''}</title>
    <path class="pipe" d=${shape.d} stroke-width=${width}></path>
    ${speed ? svg`<path class="dots speed-${speed}" d=${shape.d} stroke-width=${Math.max(2, width * 0.45).toFixed(1)}></path>` : ''}
  </g>`;
};

/** Draws an edge's label. geometry.js reserves room for exactly these lines, so a new line must be added there too. */
const labelView = ({ edge, shape, to, rate }, small) => {
  const queued = !small && !carriesDeadLetters(edge) && (to?.queuePercent ?? 0) >= QUEUED_PERCENT;
  const lines = [
    ['side', sideName(edge)],
    ['rate', small || rate === undefined ? '' : `${compact(rate)}/s`],
    ['queue', queued ? `queue ${to.queuePercent} %` : ''],
  ].filter(([, text]) => text !== '');
  return lines.length === 0 ? '' : html`<span class="edge-label" .style=${`left:${shape.label.x}px;top:${shape.label.y}px`}>${lines.map(([kind, text]) => html`<span class=${kind}>${text}</span>`)}</span>`;
};

const bars = (pace) => html`<span class="bars" aria-hidden="true">${pace.busy.length > 1 ? pace.busy.map((percent) => html`<i .style=${`height:${Math.max(6, percent)}%`}></i>`) : ''}</span>`;

const nodeView = (job, operator, box, { pace, sink, trouble, isBottleneck, selected, small }) => {
  // A sink shows the rate at which its store accepts records. The edge before it shows the rate at which it receives them.
  const delivered = sink?.deliveredPerSecond !== undefined;
  const rate = delivered ? sink.deliveredPerSecond : pace ? pace.readPerSecond || pace.emittedPerSecond : 0;
  const failing = job.failing?.operator === operator.id;
  const tone = failing ? 'stuck failing' : trouble ? 'stuck' : isBottleneck ? 'slow' : (pace?.busyPercent ?? 0) >= 80 ? 'full' : '';
  const lag = pace?.timeMillis === undefined ? '' : watermarkLag(pace.timeMillis);
  const tooltip = [
    pace ? `busy ${pace.busyPercent} %, ${compact(rate)} records/s${delivered ? ' delivered' : ''}` : 'no metrics yet',
    lag && `watermark ${lag}`,
    failing && 'the last failure was here',
    trouble?.what,
    isBottleneck && 'the other operators wait for it',
  ].filter(Boolean).join('; ');
  const link = job.id === undefined ? '#/submit' : selected ? `#/jobs/${job.id}` : `#/jobs/${job.id}/operators/${operator.id}`;
  return html`<a class="operator ${tone} ${operator.kind.toLowerCase()} ${small ? 'small' : ''}" href=${link} aria-current=${selected ? 'true' : 'false'} title="${titleOf(operator)}: ${tooltip}" .style=${`left:${box.x}px;top:${box.y}px;width:${box.width}px;height:${box.height}px`}>
    <span class="fill" .style=${`width:${pace?.busyPercent ?? 0}%`}></span>
    <span class="name">${titleOf(operator)}</span>
    <span class="share">${failing ? 'fails' : pace ? `${pace.busyPercent} %` : ''}</span>
    <span class="load"><span class="rate">${pace ? `${compact(rate)}/s${delivered ? ' delivered' : ''}` : ''} <span class="tasks">×${operator.parallelism}</span></span>${pace ? bars(pace) : ''}</span>
    ${lag ? html`<span class="watermark">${lag}</span>` : ''}
  </a>`;
};

/** Returns the operator's id from a task's name, which has the form `operator/instance`. */
const operatorOf = (task) => (task ?? '').replace(/\/\d+$/, '');

/** The control operator of a Flink job has an edge to every other operator, but no records pass through it. */
const CONTROL = 'flink-control';

/**
 * Draws the graph of a job.
 *
 * @param progress the response of `GET jobs/JOB/movement`, or null if there is none
 * @param selected the id of the operator whose tasks are shown, or an empty string
 */
export const graph = (job, progress, selected) => {
  const available = Math.min(document.documentElement.clientWidth, WIDEST) - (innerWidth <= PHONE ? PHONE_MARGIN : MARGIN);
  const paces = new Map((progress?.flow?.operators ?? []).map((pace) => [pace.id, pace]));
  const withWatermarks = [...paces.values()].some(({ timeMillis }) => timeMillis !== undefined);
  const hidden = job.operators.find(({ id, kind }) => id === CONTROL && kind.toLowerCase() === 'source')?.id;
  const operators = job.operators.filter(({ id }) => id !== hidden);
  const drawn = (job.edges ?? []).filter(({ from }) => from !== hidden);
  const rates = (progress?.flow?.edges ?? []).filter(({ from }) => from !== hidden);
  const geometry = geometryOf(operators, drawn, withWatermarks, available);
  // Two edges can join the same operators. So rates are matched by position, as both lists are in the order of the graph.
  const edges = drawn.map((edge, i) => ({ edge, shape: geometry.edges[i], from: paces.get(edge.from), to: paces.get(edge.to), rate: rates[i]?.recordsPerSecond }));
  const maxRate = Math.max(10, ...edges.map(({ rate }) => rate ?? 0));
  const bottleneck = operatorOf(progress?.slowest);
  const sinks = new Map((progress?.health?.sinks ?? []).map((sink) => [sink.operator, sink]));
  const troubles = new Map((progress?.troubles ?? []).filter(({ severity }) => severity === 'critical').map((trouble) => [trouble.operator, trouble]));
  const { width, height, small } = geometry;
  const zoom = Math.max(MIN_ZOOM, Math.min(1, available / width));
  // The negative margin takes back the width that scaling has freed. Otherwise a graph that fits would get a scroll bar.
  const sheet = `width:${width}px;height:${height}px;transform:scale(${zoom});margin-left:${Math.max(0, (available - width * zoom) / 2)}px;margin-right:${width * (zoom - 1)}px`;
  return html`<div class="graph" role="group" aria-label="The operators of ${job.name}; the table below has the same numbers" .style=${`height:${Math.ceil(height * zoom) + 24}px`}>
    <div class="sheet" .style=${sheet}>
      <svg width=${width} height=${height}>${edges.map((edge) => edgeView(job, edge, maxRate, bottleneck))}</svg>
      ${edges.map((edge) => labelView(edge, small))}
      ${operators.map((operator) => nodeView(job, operator, geometry.nodes.get(operator.id), { pace: paces.get(operator.id), sink: sinks.get(operator.id), trouble: troubles.get(operator.id), isBottleneck: operator.id === bottleneck, selected: operator.id === selected, small }))}
    </div>
  </div>`;
};
