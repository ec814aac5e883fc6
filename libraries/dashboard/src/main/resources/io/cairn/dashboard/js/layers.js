// Lays out a directed acyclic graph in layers, with the method of Sugiyama, Tagawa and Toda (1981).
//
// Nodes stand in the even layers. Each edge has a place for its label in the odd layer after its start, so a label has
// room of its own just as a node has. An edge that skips layers gets a bend in each of them, which keeps it clear of
// nodes and labels. This module has no side effects.

/** The number of passes that reorder the layers to reduce crossings. */
const SWEEPS = 12;
/** The number of passes that move places towards their neighbours. It is enough to straighten chains. */
const MOVES = 200;
/** The number of passes that straighten long edges. Straightening one edge can make room for another. */
const STRAIGHTENINGS = 3;
/** Positions that differ by less than this differ only by rounding. */
const TOLERANCE = 0.01;
/** A minor edge has so little pull on its ends that the other edges stay straight. */
const MINOR_WEIGHT = 0.002;

/** Returns the rank of each node, which is the length of the longest path from a source to the node. */
const ranks = (ids, edges) => {
  const rank = new Map(ids.map((id) => [id, 0]));
  for (let i = 0; i < ids.length; i++) {
    let moved = false;
    for (const { from, to } of edges) {
      if (rank.get(to) <= rank.get(from)) {
        rank.set(to, rank.get(from) + 1);
        moved = true;
      }
    }
    if (!moved) break;
  }
  // A source is moved to just before its first reader, so that its edge is short.
  for (const id of ids) {
    if (edges.some(({ to }) => to === id)) continue;
    const readers = edges.filter(({ from }) => from === id).map(({ to }) => rank.get(to));
    if (readers.length) rank.set(id, Math.min(...readers) - 1);
  }
  return rank;
};

/**
 * Creates the places of all nodes, labels and bends, and links each place to its neighbours. Minor edges with the same
 * target share their bends, so they merge into one line.
 */
const createPlaces = (nodes, edges, bendRoom) => {
  const rank = ranks(nodes.map(({ id }) => id), edges);
  const layers = [];
  const add = (layer, room) => {
    const place = { layer, room, next: [], before: [] };
    (layers[layer] ??= []).push(place);
    return place;
  };
  const places = new Map(nodes.map(({ id, room }) => [id, add(2 * rank.get(id), room)]));
  const sharedBends = new Map();
  const bend = (edge, layer) => {
    if (!edge.minor) return add(layer, bendRoom);
    const key = `${edge.to} ${layer}`;
    if (!sharedBends.has(key)) sharedBends.set(key, add(layer, bendRoom));
    return sharedBends.get(key);
  };
  const routes = new Map();
  // Minor edges are added last, so they start at the far side of each layer.
  for (const edge of [...edges.filter(({ minor }) => !minor), ...edges.filter(({ minor }) => minor)]) {
    const [from, to] = [places.get(edge.from), places.get(edge.to)];
    const route = [from, add(from.layer + 1, edge.labelRoom)];
    for (let layer = from.layer + 2; layer < to.layer; layer++) route.push(bend(edge, layer));
    route.push(to);
    const weight = edge.minor ? MINOR_WEIGHT : 1;
    for (let i = 1; i < route.length; i++) {
      if (route[i - 1].next.some(({ place }) => place === route[i])) continue;
      route[i - 1].next.push({ place: route[i], weight });
      route[i].before.push({ place: route[i - 1], weight });
    }
    routes.set(edge, route);
  }
  return { layers, places, routes: edges.map((edge) => routes.get(edge)) };
};

const number = (layers) => layers.forEach((layer) => layer.forEach((place, i) => (place.order = i)));

const totalWeight = (links) => links.reduce((sum, { weight }) => sum + weight, 0);

/** Returns the weighted mean of a property of the linked places. */
const mean = (links, property) => links.reduce((sum, { place, weight }) => sum + weight * place[property], 0) / totalWeight(links);

/** Counts the crossings of edges. A crossing with a minor edge counts for little. */
const crossings = (layers) => {
  let count = 0;
  for (const layer of layers) {
    const links = layer.flatMap(({ next }) => [...next].sort((a, b) => a.place.order - b.place.order));
    for (let i = 0; i < links.length; i++) {
      for (let j = i + 1; j < links.length; j++) {
        if (links[i].place.order > links[j].place.order) count += Math.min(links[i].weight, links[j].weight);
      }
    }
  }
  return count;
};

/** Sorts each layer by the positions of its neighbours, alternately forwards and backwards. Returns the order with the fewest crossings. */
const untangle = (layers) => {
  number(layers);
  let best = layers.map((layer) => [...layer]);
  let fewest = crossings(layers);
  for (let sweep = 0; sweep < SWEEPS && fewest > 0; sweep++) {
    const side = sweep % 2 ? 'next' : 'before';
    for (const layer of sweep % 2 ? [...layers].reverse() : layers) {
      layer.forEach((place) => (place.target = place[side].length ? mean(place[side], 'order') : place.order));
      layer.sort((a, b) => a.target - b.target);
      number([layer]);
    }
    const count = crossings(layers);
    if (count < fewest) {
      fewest = count;
      best = layers.map((layer) => [...layer]);
    }
  }
  return best;
};

/**
 * Moves the places of a layer as near to their targets as possible, while they keep their order and do not overlap.
 * This is a weighted least-squares fit, computed by pooling adjacent places that would overlap.
 */
const settle = (layer) => {
  const offsets = [];
  layer.forEach((place, i) => offsets.push(i === 0 ? 0 : offsets[i - 1] + (layer[i - 1].room + place.room) / 2));
  const pools = [];
  layer.forEach((place, i) => {
    let pool = { sum: place.weight * (place.target - offsets[i]), weight: place.weight, count: 1 };
    while (pools.length && pools.at(-1).sum / pools.at(-1).weight > pool.sum / pool.weight) {
      const last = pools.pop();
      pool = { sum: pool.sum + last.sum, weight: pool.weight + last.weight, count: pool.count + last.count };
    }
    pools.push(pool);
  });
  let i = 0;
  for (const pool of pools) {
    for (let n = 0; n < pool.count; n++, i++) layer[i].at = pool.sum / pool.weight + offsets[i];
  }
};

/** Returns the range in which a place can move without overlapping its neighbours in the layer. */
const freeRange = (place, layer) => {
  const [before, after] = [layer[layer.indexOf(place) - 1], layer[layer.indexOf(place) + 1]];
  return [before ? before.at + (before.room + place.room) / 2 : -Infinity, after ? after.at - (after.room + place.room) / 2 : Infinity];
};

/** Puts consecutive bends of an edge on one line, as far as there is room. Otherwise a long edge would look like a staircase. */
const straighten = (bends, layers) => {
  for (let first = 0, next = 0; first < bends.length; first = next) {
    let [low, high] = [-Infinity, Infinity];
    for (; next < bends.length; next++) {
      const [from, to] = freeRange(bends[next], layers[bends[next].layer]);
      if (next > first && Math.max(low, from) > Math.min(high, to) + TOLERANCE) break;
      [low, high] = [Math.max(low, from), Math.min(high, to)];
    }
    const at = Math.max(low, Math.min(high, bends[first].at));
    bends.slice(first, next).forEach((bend) => (bend.at = at));
  }
};

/**
 * Returns {depth, breadth, places, routes}. A place is {layer, at}, where `at` is its centre within the layer. `places`
 * maps each node's id to its place. `routes` lists the places of each edge: its start, its label, its bends and its end.
 *
 * @param nodes objects {id, room}, where `room` is how much of a layer the node takes
 * @param edges objects {from, to, labelRoom, minor}; a minor edge gives way to the other edges
 * @param bendRoom how much of a layer a bend takes
 */
export const layout = (nodes, edges, bendRoom) => {
  const { layers: unordered, places, routes } = createPlaces(nodes, edges, bendRoom);
  const layers = untangle(unordered);
  const all = layers.flat();
  for (const place of all) {
    place.links = [...place.before, ...place.next];
    place.weight = totalWeight(place.links) || 1;
    place.target = 0;
  }
  layers.forEach(settle);
  for (let move = 0; move < MOVES; move++) {
    for (const layer of move % 2 ? [...layers].reverse() : layers) {
      layer.forEach((place) => (place.target = place.links.length ? mean(place.links, 'at') : place.at));
      settle(layer);
    }
  }
  for (let pass = 0; pass < STRAIGHTENINGS; pass++) routes.forEach((route) => straighten(route.slice(2, -1), layers));
  const start = all.reduce((least, { at, room }) => Math.min(least, at - room / 2), Infinity);
  const end = all.reduce((most, { at, room }) => Math.max(most, at + room / 2), -Infinity);
  all.forEach((place) => (place.at -= start));
  return { depth: layers.length, breadth: end - start, places, routes };
};
