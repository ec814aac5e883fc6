// Computes the pixel positions of a job's operators, edges and edge labels. The positions depend only on the graph and on
// the page's width, never on the metrics, so nothing moves while the job runs.
import { layout } from './layers.js';

/** The side output through which sources and operators send their dead letters. */
const DEAD_LETTERS = 'cairn-dead-letters';

// `width` and `height` are the least size of an operator. `gap` is the room for curves between two layers. `margin` is the
// room between two operators of one layer, and `bend` is the room for an edge that passes through a layer.
const NORMAL = { width: 176, height: 64, gap: 30, margin: 22, bend: 18 };
const SMALL = { width: 146, height: 42, gap: 18, margin: 14, bend: 12 };
const PHONE = { width: 152, height: 60, gap: 26, margin: 14, bend: 14 };
const PHONE_WIDTH = 480;
/** A graph with more operators is drawn with small boxes, and its edges show no metrics. */
const MANY_OPERATORS = 20;
/** Text that is scaled down further is unreadable. A graph that is still too wide is scrolled. */
export const MIN_ZOOM = 0.72;

// These sizes follow from the rules for .operator and .edge-label in job.css.
const LINE_HEIGHT = 15;
const LABEL_PADDING = 12;
const LABEL_MARGIN = 10;
const OPERATOR_PADDING = 44;
const BAR_WIDTH = 5;
/** The API reports the load of an operator's tasks in at most this many bars. */
const MAX_BARS = 16;

let canvas = null;

const textWidth = (text, pixels) => {
  canvas ??= document.createElement('canvas').getContext('2d');
  canvas.font = `600 ${pixels}px ${getComputedStyle(document.body).fontFamily}`;
  return Math.ceil(canvas.measureText(text).width);
};

export const carriesDeadLetters = (edge) => edge.side === DEAD_LETTERS;

/** Returns the name of the side output at which an edge begins, or an empty string for the main output. */
export const sideName = (edge) => (carriesDeadLetters(edge) ? 'dead letters' : (edge.side ?? ''));

/** Returns the size of the largest label that the edge can have: its side output's name, its rate, and its queue. */
const labelSize = (edge, small) => {
  const metrics = small ? [] : carriesDeadLetters(edge) ? ['88.8 M/s'] : ['88.8 M/s', 'queue 100 %'];
  const lines = [sideName(edge), ...metrics].filter((line) => line !== '');
  return { width: lines.length ? Math.max(...lines.map((line) => textWidth(line, 11.5))) + LABEL_PADDING : 0, height: lines.length * LINE_HEIGHT + 2 };
};

/** Lays the graph out from left to right or, if `down` is true, from top to bottom. */
const arrange = (boxes, edges, labels, size, down) => {
  const [along, across] = down ? ['height', 'width'] : ['width', 'height'];
  const plan = layout(
    boxes.map((box) => ({ id: box.id, room: box[across] + size.margin })),
    edges.map((edge, i) => ({ from: edge.from, to: edge.to, minor: carriesDeadLetters(edge), labelRoom: labels[i][across] + LABEL_MARGIN })),
    size.bend,
  );
  // A layer is as long as its longest operator or label.
  const lengths = Array(plan.depth).fill(0);
  const fit = ({ layer }, box) => (lengths[layer] = Math.max(lengths[layer], box[along]));
  boxes.forEach((box) => fit(plan.places.get(box.id), box));
  labels.forEach((label, i) => fit(plan.routes[i][1], label));
  const starts = [0];
  lengths.forEach((length, layer) => starts.push(starts[layer] + length + size.gap));
  const start = ({ layer }) => starts[layer];
  const end = ({ layer }) => starts[layer] + lengths[layer];
  const point = (a, b) => (down ? { x: b, y: a } : { x: a, y: b });
  const coordinates = (a, b) => `${point(a, b).x.toFixed(1)} ${point(a, b).y.toFixed(1)}`;
  // An edge runs straight through a layer, and curves only in the gaps. So it never crosses an operator or another edge's label.
  const path = (route) => {
    let d = `M${coordinates(end(route[0]), route[0].at)}`;
    for (let i = 1; i < route.length; i++) {
      const middle = start(route[i]) - size.gap / 2;
      d += ` C${coordinates(middle, route[i - 1].at)} ${coordinates(middle, route[i].at)} ${coordinates(start(route[i]), route[i].at)}`;
      if (i < route.length - 1) d += ` L${coordinates(end(route[i]), route[i].at)}`;
    }
    return d;
  };
  const extent = point(starts.at(-1) - size.gap, plan.breadth);
  return {
    small: size === SMALL,
    width: extent.x,
    height: extent.y,
    nodes: new Map(boxes.map((box) => {
      const place = plan.places.get(box.id);
      return [box.id, { ...point(start(place), place.at - box[across] / 2), [along]: lengths[place.layer], [across]: box[across] }];
    })),
    edges: plan.routes.map((route) => ({ d: path(route), label: point((start(route[1]) + end(route[1])) / 2, route[1].at) })),
  };
};

let cached = { key: '', geometry: null };

/**
 * Returns {small, width, height, nodes, edges}. `nodes` maps each operator's id to its box {x, y, width, height}. `edges` has
 * the SVG path `d` of each edge, and the centre of its label. The graph runs from left to right if that fits, and
 * downwards otherwise.
 *
 * @param withWatermarks whether the operators need a line for their watermark
 * @param available the width of the page, in pixels
 */
export const geometryOf = (operators, edges, withWatermarks, available) => {
  const ids = operators.map(({ id }) => id);
  const key = JSON.stringify([ids, edges.map(({ from, to, side }) => [from, to, side]), withWatermarks, available]);
  if (cached.key === key) return cached.geometry;
  const size = ids.length > MANY_OPERATORS ? SMALL : available < PHONE_WIDTH ? PHONE : NORMAL;
  const small = size === SMALL;
  const height = size.height + (withWatermarks && !small ? LINE_HEIGHT : 0);
  const besideName = textWidth('100 %', 13) + OPERATOR_PADDING;
  const boxes = operators.map(({ id, kind, parallelism }) => {
    const rate = small ? 0 : textWidth(`88.8 M/s${kind === 'SINK' ? ' delivered' : ''} ×${parallelism}`, 12);
    const bars = Math.min(MAX_BARS, parallelism) * BAR_WIDTH;
    return { id, height, width: Math.max(size.width, textWidth(id, small ? 13 : 14) + besideName, rate + bars + OPERATOR_PADDING) };
  });
  const labels = edges.map((edge) => labelSize(edge, small));
  const sideways = arrange(boxes, edges, labels, size, false);
  cached = { key, geometry: sideways.width * MIN_ZOOM <= available ? sideways : arrange(boxes, edges, labels, size, true) };
  return cached.geometry;
};
