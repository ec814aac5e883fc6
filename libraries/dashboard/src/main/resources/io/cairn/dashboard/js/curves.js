// Keeps the throughput of each job for the last ten minutes. The points come from the leader's history and from this page's
// own polls. So a curve continues after a failover, although a new leader has no history.
import { svg } from '../vendor/lit-html.js';

const KEPT_MILLIS = 600_000;
/** The time span that is drawn. It is a little shorter than the time that is kept, so that a curve begins at the left edge. */
const SPAN_MILLIS = 540_000;

const curves = new Map();

/** Returns a job's points {at, rate, left, busy}, the oldest first. */
export const of = (id) => curves.get(id) ?? [];

/** Turns a history that the leader has sent at the time `now` into points. */
export const remembered = ({ everyMillis, newestAgoMillis, recordsPerSecond, left, busyPercent }, now) =>
  recordsPerSecond.map((rate, i) => ({ at: now - newestAgoMillis - (recordsPerSecond.length - 1 - i) * everyMillis, rate, left: left[i], busy: busyPercent[i] }));

/**
 * Adds the leader's latest report about a job to its curve. `everyMillis` is the interval between the points that this page
 * adds.
 */
export const observe = (id, { recent, recordsPerSecond, left, busyPercent }, everyMillis) => {
  const now = Date.now();
  const reported = recent ? remembered(recent, now) : [];
  const first = reported[0]?.at ?? Infinity;
  const own = of(id).filter((point) => point.at > now - KEPT_MILLIS && (point.at < first - everyMillis / 2 || point.at > (reported.at(-1)?.at ?? 0) + everyMillis / 2));
  const all = [...own, ...reported].sort((a, b) => a.at - b.at);
  if (recordsPerSecond !== undefined && now - (all.at(-1)?.at ?? 0) >= everyMillis) all.push({ at: now, rate: recordsPerSecond, left: left ?? null, busy: busyPercent ?? 0 });
  curves.set(id, all);
};

/** Deletes the curves of all jobs except these. */
export const keepOnly = (ids) => {
  for (const id of curves.keys()) if (!ids.has(id)) curves.delete(id);
};

/** Returns the sum of all jobs' rates, with one point every `everyMillis`. */
export const sum = (everyMillis) => {
  const slots = new Map();
  for (const points of curves.values()) {
    const mine = new Map(points.filter(({ rate }) => rate !== null).map(({ at, rate }) => [Math.round(at / everyMillis), rate]));
    for (const [slot, rate] of mine) slots.set(slot, (slots.get(slot) ?? 0) + rate);
  }
  const newest = Math.max(...slots.keys());
  return [...slots].filter(([slot]) => slot < newest).sort(([a], [b]) => a - b).map(([slot, rate]) => ({ at: slot * everyMillis, rate }));
};

const picture = (points, metric, width, height) => {
  const known = points.filter((point) => point[metric] !== null && point[metric] !== undefined);
  if (known.length < 2) return svg`<svg class="spark" viewBox="0 0 ${width} ${height}" aria-hidden="true"></svg>`;
  const end = known.at(-1).at;
  const most = Math.max(...known.map((point) => point[metric]), 1);
  const x = ({ at }) => (width * (1 - (end - at) / SPAN_MILLIS)).toFixed(1);
  const y = (point) => (height - 1.5 - ((height - 4) * point[metric]) / most).toFixed(1);
  const line = known.map((point) => `${x(point)},${y(point)}`).join(' L');
  return svg`<svg class="spark" viewBox="0 0 ${width} ${height}" preserveAspectRatio="none" aria-hidden="true">
    <path class="area" d="M${x(known[0])},${height} L${line} L${width},${height} Z"></path>
    <path class="line" d="M${line}"></path>
  </svg>`;
};

/** Caches the sparklines, because a page is drawn far more often than its curves change. */
const pictures = new WeakMap();

/** Draws a sparkline of one metric. It has no axes, because the current value is shown beside it. */
export const spark = (points, ...how) => {
  if (pictures.get(points)?.how !== how.join()) pictures.set(points, { how: how.join(), drawn: picture(points, ...how) });
  return pictures.get(points).drawn;
};
