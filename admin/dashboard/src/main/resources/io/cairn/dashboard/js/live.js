// Keeps what a page shows up to date: each part of it is asked for when the stream of events says
// that it has changed, and now and then besides, in case a proxy holds the stream back.
import { beginLoad, read, readIfServed } from './api.js';

/** The same thing is asked for once in this time at most; with its answer, a change is shown within a second. */
const LEAST_MILLIS = 500;
const USUAL_MILLIS = 5000;

/** What `merge` answers when the change cannot be told from the event. */
export const ASK = Symbol('ask');

/**
 * A part is {path, every, when, merge, optional}.
 *   path: of the API, or a function of the value before
 *   every: milliseconds, or a function of the value
 *   when(change): whether an event of the stream concerns it
 *   merge(value, change): the value after an event, the same one, or ASK
 *   optional: the page is shown without it; null where the coordinator does not serve it
 */
export class Live {
  _parts = [];
  _turn = 0;
  _changed;
  _refused;

  /** `changed(isAnswer)` is called when an answer or an event brings something to draw, `refused` when somebody has to log in. */
  constructor(changed, refused) {
    this._changed = changed;
    this._refused = refused;
  }

  /** Gives up the parts of the page before, and asks for these: name -> part. */
  show(parts) {
    this.stop();
    beginLoad();
    this._parts = Object.entries(parts).map(([name, part]) => ({ every: USUAL_MILLIS, ...part, name, value: undefined, failure: '', startedAt: 0, timer: 0, loading: false, again: false }));
    this._parts.forEach((part) => this._ask(part));
  }

  stop() {
    this._turn += 1;
    this._parts.forEach((part) => clearTimeout(part.timer));
    this._parts = [];
  }

  /** By name; null while something that the page needs is missing. */
  get data() {
    if (this._parts.length === 0 || this._parts.some((part) => !part.optional && part.value === undefined)) return null;
    return Object.fromEntries(this._parts.map((part) => [part.name, part.value ?? null]));
  }

  /** Why something that the page needs is missing or old. */
  get failure() {
    return this._parts.find((part) => !part.optional && part.failure)?.failure ?? '';
  }

  /** Why all this may be old; empty while a majority agrees on it. */
  get stale() {
    return this._parts.find((part) => part.value?.stale)?.value.stale ?? '';
  }

  /** An event of the stream. */
  hear(change) {
    for (const part of this._parts) {
      const merged = part.merge && part.value ? part.merge(part.value, change) : part.when?.(change) ? ASK : part.value;
      if (merged === ASK) this._soon(part);
      else if (merged !== part.value) {
        part.value = merged;
        this._changed(false);
      }
    }
  }

  /** Asks for everything again: a person has changed something, or looks again. */
  refresh() {
    this._parts.forEach((part) => this._soon(part));
  }

  _soon(part) {
    if (part.loading) {
      part.again = true; // after this load: on a slow line one that is given up at each event would never end
      return;
    }
    this._schedule(part, Math.max(0, part.startedAt + LEAST_MILLIS - performance.now()));
  }

  _schedule(part, millis) {
    clearTimeout(part.timer);
    part.timer = setTimeout(() => !document.hidden && this._ask(part), millis);
  }

  async _ask(part) {
    const turn = this._turn;
    part.loading = true;
    part.again = false;
    part.startedAt = performance.now();
    const path = typeof part.path === 'function' ? part.path(part.value) : part.path;
    const before = part.value;
    let failure = '';
    try {
      const value = await (part.optional ? readIfServed(path) : read(path));
      if (turn !== this._turn) return;
      part.value = value;
    } catch (failed) {
      if (turn !== this._turn) return;
      if (failed.status === 401) {
        this._refused();
        return;
      }
      failure = failed.message;
      if (part.optional && part.value === undefined) part.value = null;
    }
    const news = part.value !== before || failure !== part.failure;
    part.failure = failure;
    part.loading = false;
    if (part.again) this._soon(part);
    else this._schedule(part, typeof part.every === 'function' ? part.every(part.value) : part.every);
    if (news) this._changed(true);
  }
}
