// A job as its graph: how busy each operator is, what flows between them, and where it is held up.
import { html, svg } from '../vendor/lit-html.js';
import { layout } from './layers.js';
import { AHEAD_MILLIS, compact, duration } from './format.js';

const USUAL = { width: 188, height: 64, gap: 104, side: 22, bend: 18 };
const SMALL = { width: 146, height: 42, gap: 52, side: 14, bend: 12 };
const PHONE = { width: 152, height: 60, gap: 92, side: 14, bend: 14 };
const PHONE_WIDTH = 480;
/** More are drawn smaller. */
const MANY = 20;
/** Smaller than this nobody reads it; what does not fit then is scrolled. */
const LEAST_ZOOM = 0.72;
const THICKEST = 9;
const HELD_UP_PERCENT = 20;
const QUEUED_PERCENT = 50;

/** The same graph lies as it lay, whatever flows in it. */
let laid = { key: '', shape: null };

/** From left to right where that fits, else downwards: a page is scrolled that way anyhow. */
const shapeOf = (operators, edges, available) => {
  const ids = operators.map(({ id }) => id);
  const size = ids.length > MANY ? SMALL : available < PHONE_WIDTH ? PHONE : USUAL;
  const key = JSON.stringify([ids, edges.map(({ from, to }) => [from, to]), available]);
  if (laid.key === key) return laid.shape;
  const lying = layout(ids, edges, (bend) => (bend ? size.bend : size.height + size.side));
  const long = lying.depth * (size.width + size.gap) - size.gap;
  const down = long * LEAST_ZOOM > available;
  const plan = down ? layout(ids, edges, (bend) => (bend ? size.bend : size.width + size.side)) : lying;
  const [along, across] = down ? [size.height, size.width] : [size.width, size.height];
  const gap = down ? size.gap * 0.7 : size.gap;
  const start = ({ layer }) => layer * (along + gap);
  const point = (a, b) => (down ? `${b.toFixed(1)} ${a.toFixed(1)}` : `${a.toFixed(1)} ${b.toFixed(1)}`);
  const path = (way) => {
    let d = `M${point(start(way[0]) + along, way[0].at)}`;
    for (let i = 1; i < way.length; i++) {
      const from = start(way[i - 1]) + along;
      const to = start(way[i]);
      d += ` C${point((from + to) / 2, way[i - 1].at)} ${point((from + to) / 2, way[i].at)} ${point(to, way[i].at)}`;
      if (i < way.length - 1) d += ` L${point(to + along, way[i].at)}`;
    }
    return d;
  };
  // Where edges meet or part, their labels stand at the other end.
  const label = (way, edge) => {
    const parts = edges.filter(({ from }) => from === edge.from).length > 1;
    const meets = edges.filter(({ to }) => to === edge.to).length > 1;
    const t = parts === meets ? 0.5 : parts ? 0.68 : 0.32;
    return [start(way[0]) + along + gap * (1.5 * t - 1.5 * t * t + t ** 3), way[0].at + (way[1].at - way[0].at) * t * t * (3 - 2 * t)];
  };
  const length = plan.depth * (along + gap) - gap;
  const shape = {
    size,
    down,
    width: down ? plan.breadth : length,
    height: down ? length : plan.breadth,
    nodes: new Map(ids.map((id) => {
      const place = plan.places.get(id);
      const [a, b] = [start(place), place.at - across / 2];
      return [id, down ? { x: b, y: a } : { x: a, y: b }];
    })),
    ways: plan.ways.map((way, i) => ({ d: path(way), label: down ? label(way, edges[i]).reverse() : label(way, edges[i]) })),
  };
  laid = { key, shape };
  return shape;
};

const behind = (millis) => {
  if (millis === undefined) return '';
  const lag = Date.now() - millis;
  return lag < -AHEAD_MILLIS ? `${duration(-lag)} ahead` : `${duration(Math.max(0, lag))} behind`;
};

const thickness = (rate, most) => (rate ? 1.5 + ((THICKEST - 1.5) * Math.log10(1 + rate)) / Math.log10(1 + most) : 1.5);

/** Records wait on an edge where its end has no time left, or waits itself. */
const isQueued = (from, to, slow) =>
  (to?.queuePercent ?? 0) >= QUEUED_PERCENT || ((from?.blockedPercent ?? 0) >= HELD_UP_PERCENT && (to?.id === slow || (to?.blockedPercent ?? 0) >= HELD_UP_PERCENT));

const edgeView = (way, edge, { from, to, rate, most, small, slow }) => {
  const queued = isQueued(from, to, slow);
  const speed = rate ? Math.ceil((3 * Math.log10(1 + rate)) / Math.log10(1 + most)) : 0;
  const wide = thickness(rate, most).toFixed(1);
  return svg`<g class="edge ${queued ? 'queued' : ''}">
    <title>${edge.from} → ${edge.to}${rate === undefined ? '' : `: ${compact(rate)} records/s`}${to ? `; ${to.queuePercent} % of the buffers before ${edge.to} are full` : ''}</title>
    <path class="pipe" d=${way.d} stroke-width=${wide}></path>
    ${speed ? svg`<path class="dots speed-${speed}" d=${way.d} stroke-width=${Math.max(2, wide * 0.45).toFixed(1)}></path>` : ''}
    ${small ? '' : svg`<text x=${way.label[0]} y=${way.label[1] - thickness(rate, most) / 2 - 5}>${rate === undefined ? '' : `${compact(rate)}/s`}</text>
      <text class="time" x=${way.label[0]} y=${way.label[1] + thickness(rate, most) / 2 + 14}>${(to?.queuePercent ?? 0) >= QUEUED_PERCENT ? `queue ${to.queuePercent} %` : behind(from?.timeMillis)}</text>`}
  </g>`;
};

const bars = (pace) => html`<span class="bars" aria-hidden="true">${pace.busy.length > 1 ? pace.busy.map((percent) => html`<i .style=${`height:${Math.max(6, percent)}%`}></i>`) : ''}</span>`;

const nodeView = (job, operator, place, { pace, sink, trouble, slow, selected, shape }) => {
  // A sink shows what its store has taken; the edge before it shows what it was given.
  const delivered = sink?.deliveredPerSecond !== undefined;
  const rate = delivered ? sink.deliveredPerSecond : pace ? pace.readPerSecond || pace.emittedPerSecond : 0;
  const tone = trouble ? 'stuck' : slow ? 'slow' : (pace?.busyPercent ?? 0) >= 80 ? 'full' : '';
  const measured = pace ? `busy ${pace.busyPercent} %, ${compact(rate)} records/s${delivered ? ' delivered' : ''}` : 'nothing is known of it';
  const told = trouble ? `${measured}; ${trouble.what}` : measured;
  const link = job.id === undefined ? '#/submit' : selected ? `#/jobs/${job.id}` : `#/jobs/${job.id}/operators/${operator.id}`;
  return html`<a class="operator ${tone} ${operator.kind.toLowerCase()} ${shape.size === SMALL ? 'small' : ''}" href=${link} aria-current=${selected ? 'true' : 'false'} title="${operator.id}: ${told}${slow ? '; the others wait for it' : ''}" .style=${`left:${place.x}px;top:${place.y}px;width:${shape.size.width}px;height:${shape.size.height}px`}>
    <span class="fill" .style=${`width:${pace?.busyPercent ?? 0}%`}></span>
    <span class="name">${operator.id}</span>
    <span class="share">${pace ? `${pace.busyPercent} %` : ''}</span>
    <span class="rate">${pace ? `${compact(rate)}/s${delivered ? ' delivered' : ''}` : ''} <span class="tasks">×${operator.parallelism}</span></span>
    ${pace ? bars(pace) : ''}
  </a>`;
};

/** The operator of a task that is called `operator/instance`. */
const operatorOf = (task) => (task ?? '').replace(/\/\d+$/, '');

/**
 * @param selected the operator whose tasks are shown, if any
 * @param available how wide the page is, in pixels
 */
export const graph = (job, movement, selected, available) => {
  const edges = job.edges ?? [];
  const shape = shapeOf(job.operators, edges, available);
  const paces = new Map((movement?.flow?.operators ?? []).map((pace) => [pace.id, pace]));
  const rates = new Map((movement?.flow?.edges ?? []).map((edge) => [`${edge.from} ${edge.to}`, edge.recordsPerSecond]));
  const most = Math.max(10, ...[...rates.values()].filter((rate) => rate !== undefined));
  const slow = operatorOf(movement?.slowest);
  const sinks = new Map((movement?.health?.sinks ?? []).map((sink) => [sink.operator, sink]));
  const troubles = new Map((movement?.troubles ?? []).filter(({ severity }) => severity === 'critical').map((trouble) => [trouble.operator, trouble]));
  const zoom = Math.max(LEAST_ZOOM, Math.min(1, available / shape.width));
  const small = shape.size === SMALL;
  return html`<div class="graph" role="group" aria-label="The operators of ${job.name}; the table below has the same numbers" .style=${`height:${Math.ceil(shape.height * zoom) + 24}px`}>
    <div class="sheet" .style=${`width:${shape.width}px;height:${shape.height}px;transform:scale(${zoom});margin-left:${Math.max(0, (available - shape.width * zoom) / 2)}px`}>
      <svg width=${shape.width} height=${shape.height}>${edges.map((edge, i) => edgeView(shape.ways[i], edge, { from: paces.get(edge.from), to: paces.get(edge.to), rate: rates.get(`${edge.from} ${edge.to}`), most, small, slow }))}</svg>
      ${job.operators.map((operator) => nodeView(job, operator, shape.nodes.get(operator.id), { pace: paces.get(operator.id), sink: sinks.get(operator.id), trouble: troubles.get(operator.id), slow: operator.id === slow, selected: operator.id === selected, shape }))}
    </div>
  </div>`;
};
