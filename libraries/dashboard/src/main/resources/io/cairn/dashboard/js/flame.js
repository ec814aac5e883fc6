// Profiles a job on request, and draws a flame graph of each operator. A call is below its caller, and its width is its time.
import { html } from '../vendor/lit-html.js';
import { command } from './api.js';
import { redraw, refusal, submitted } from './data.js';
import { titleOf } from './names.js';
import { count } from './format.js';

/** The time that the answer may take beyond the sampling itself. */
const PATIENCE_MILLIS = 30_000;
/** A call with less than this share of the width is not drawn, so a row has at most 200 calls. Zooming in shows it. */
const NARROWEST = 0.005;
/** Matches the frames of Cairn, of Flink and of the JDK. */
const RUNTIME = /^(io\.cairn\.(?!examples\.)|org\.apache\.flink\.|java\.|jdk\.|sun\.)/;
const STATES = { RUNNABLE: 'runs', WAITING: 'waits', BLOCKED: 'waits for a lock', CALLING: 'waits for its calls', BACKPRESSURED: 'is backpressured', IDLE: 'has no input' };

/** The newest profile, with the operator and the call that the user has chosen in it. */
let current = null;

const change = (values) => {
  Object.assign(current, values);
  redraw();
};

const node = (name, state, parent) => ({ name, state, parent, samples: 0, children: new Map() });

const childrenOf = (call) => [...call.children.values()].sort((a, b) => b.samples - a.samples);

/** Merges an operator's stacks into a tree. Its first level is the state of the thread, and the frames are below that. */
const treeOf = (job, { operator, name, samples, taskSamples, stacks }) => {
  const root = node(titleOf(job.operators.find(({ id }) => id === operator) ?? { id: name }), '', null);
  Object.assign(root, { samples, whole: taskSamples, busy: 0 });
  for (const stack of stacks) {
    let call = root;
    for (const frame of [STATES[stack.state] ?? stack.state, ...stack.frames]) {
      if (!call.children.has(frame)) call.children.set(frame, node(frame, stack.state, call));
      call = call.children.get(frame);
      call.samples += stack.samples;
    }
    if (!['IDLE', 'BACKPRESSURED'].includes(stack.state)) root.busy += stack.samples / taskSamples;
  }
  return root;
};

const start = async (job, event) => {
  const seconds = Number(submitted(event).seconds);
  const mine = { job: job.id, seconds, sampling: true, trees: [], missing: [], failure: '', allFrames: false };
  current = mine;
  redraw();
  try {
    const { operators, missing } = await command('POST', `jobs/id:${job.id}/profile`, { seconds }, seconds * 1000 + PATIENCE_MILLIS);
    const trees = operators.filter(({ samples }) => samples > 0).map((operator) => treeOf(job, operator)).sort((a, b) => b.busy - a.busy);
    Object.assign(mine, { trees, missing, tree: trees[0], zoomed: trees[0] });
  } catch (failure) {
    mine.failure = failure.message;
  }
  mine.sampling = false;
  redraw();
};

const isFrame = (call) => Boolean(call.parent?.parent);

const isOwn = (call) => isFrame(call) && !RUNTIME.test(call.name);

/** Returns whether a frame of the runtime only passes all its time on. Dozens of those would push the job's code off the screen. */
const isSkipped = (call) => !current.allFrames && isFrame(call) && !isOwn(call) && !isOwn(call.parent) && childrenOf(call)[0]?.samples === call.samples;

const percent = (share) => `${(100 * share).toFixed(share > 0 && share < 0.1 ? 1 : 0)} %`;

/** Draws a call and those below it. `room` is the number of samples of its caller. */
const callView = (call, room) => {
  if (call.samples < NARROWEST * current.zoomed.samples) return '';
  if (isSkipped(call)) return callView(childrenOf(call)[0], room);
  const share = percent(call.samples / current.tree.whole);
  return html`<div class="call" .style=${`width:${(100 * call.samples) / room}%`}>
    <button class=${isOwn(call) ? 'own' : ''} data-state=${call.state} title="${call.name}: ${share}, ${count(call.samples)} of ${count(current.tree.whole)} samples" @click=${() => change({ zoomed: call })}>${isFrame(call) ? call.name.replace(/^([a-z_]\w*\.)+(?=[A-Z])/, '') : call.name} <span>${share}</span></button>
    <div class="calls">${childrenOf(call).map((child) => callView(child, call.samples))}</div>
  </div>`;
};

const operatorView = (tree) => html`<button aria-pressed=${tree === current.tree} title=${tree.name} @click=${() => change({ tree, zoomed: tree })}>
  <span class="name">${tree.name}</span>
  <span class="states">${childrenOf(tree).map(({ name, state, samples }) => html`<i data-state=${state} title="${name}: ${percent(samples / tree.whole)}" .style=${`width:${(100 * samples) / tree.whole}%`}></i>`)}</span>
  <span>busy ${percent(tree.busy)}</span></button>`;

const result = ({ sampling, seconds, failure, missing, trees, tree, zoomed, allFrames }) => {
  if (sampling) return html`<p class="quiet" role="status">The tasks are sampled for ${seconds} s …</p>`;
  if (failure) return refusal(failure);
  return html`
    ${missing.length ? html`<p class="trouble">The tasks on ${missing.join(', ')} are missing, because no samples came from there.</p>` : ''}
    ${tree ? html`<div class="profiled">${trees.map(operatorView)}</div>
      <div class="heading"><span class="quiet">A call is below its caller, and the job's own code is bold. Click a call to zoom in.</span><span class="spacer"></span>
        <button aria-pressed=${allFrames} @click=${() => change({ allFrames: !allFrames })}>All frames</button>
        <button ?disabled=${zoomed === tree} @click=${() => change({ zoomed: tree })}>Zoom out</button></div>
      <div class="flame" role="group" aria-label="Flame graph">${callView(zoomed, zoomed.samples)}</div>` : html`<p class="quiet">No task was sampled.</p>`}`;
};

export const view = (job) => {
  const mine = current?.job === job.id ? current : null;
  return html`<section class="card" id="profile">
    <form class="heading" @submit=${(event) => start(job, event)}>
      <h2>Flame graph <span class="quiet">of the time that each operator works and waits</span></h2><span class="spacer"></span>
      <label><input name="seconds" type="number" min="1" max="30" value="5" required> seconds</label>
      <button ?disabled=${job.state !== 'RUNNING' || mine?.sampling}>Profile</button>
    </form>
    ${mine ? result(mine) : ''}
  </section>`;
};
