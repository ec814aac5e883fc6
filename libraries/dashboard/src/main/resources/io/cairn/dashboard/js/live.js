// Keeps a page's data up to date. Each query is repeated when the event stream reports a relevant change. It is also
// repeated at an interval, in case a proxy delays the stream.
import { beginLoad, read, readIfServed } from './api.js';

/** The least time between two requests of one query. A change is still shown within about a second. */
const LEAST_MILLIS = 500;
const USUAL_MILLIS = 5000;
/** A query that has failed or found no quorum is repeated after at most this time, so that its warning ends with the cause. */
const TROUBLED_MILLIS = 3000;

/** `merge` returns this value if the event does not contain enough to update the data, so that the query must be repeated. */
export const ASK = Symbol('ask');

/** Returns the time after which a query is repeated if no event affects it. */
const pauseOf = ({ every, value, failure }) => {
  const usual = typeof every === 'function' ? every(value) : every;
  return failure || value?.stale ? Math.min(usual, TROUBLED_MILLIS) : usual;
};

/**
 * Runs the queries of the current page. A query is an object {path, every, when, merge, optional, lasts}:
 *   path: the API path, or a function that computes it from the query's previous value
 *   every: the polling interval in milliseconds, or a function that computes it from the value
 *   when(change): returns whether an event of the stream affects the query
 *   merge(value, change): returns the value after an event, or the same value, or ASK
 *   optional: whether the page can be shown without the value; the value is null if the coordinator does not serve the path
 *   lasts: whether the last value stays on the page when the cluster has forgotten its subject
 */
export class Live {
  _queries = [];
  _turn = 0;
  _changed;
  _refused;

  /**
   * `changed(isAnswer)` is called when a response or an event has changed the data. `refused` is called when the user must
   * log in.
   */
  constructor(changed, refused) {
    this._changed = changed;
    this._refused = refused;
  }

  /** Cancels the previous page's queries, and starts these. The argument maps a name to each query. */
  show(queries) {
    this.stop();
    beginLoad();
    this._queries = Object.entries(queries).map(([name, query]) => ({ every: USUAL_MILLIS, ...query, name, value: undefined, failure: '', startedAt: 0, timer: 0, loading: false, again: false }));
    this._queries.forEach((query) => this._ask(query));
  }

  stop() {
    this._turn += 1;
    this._queries.forEach((query) => clearTimeout(query.timer));
    this._queries = [];
  }

  /** Returns the queries' values by name, or null while a required value is missing. */
  get data() {
    if (this._queries.length === 0 || this._queries.some((query) => !query.optional && query.value === undefined)) return null;
    return Object.fromEntries(this._queries.map((query) => [query.name, query.value ?? null]));
  }

  /** Returns the error of a required query, or an empty string if there is none. */
  get failure() {
    return this._queries.find((query) => !query.optional && query.failure)?.failure ?? '';
  }

  /** Returns why the data may be out of date, or an empty string if a majority has confirmed it. */
  get stale() {
    return this._queries.find((query) => query.value?.stale)?.value.stale ?? '';
  }

  /** Applies an event of the cluster's event stream. */
  observe(change) {
    for (const query of this._queries) {
      const merged = query.merge && query.value ? query.merge(query.value, change) : query.when?.(change) ? ASK : query.value;
      if (merged === ASK) this._soon(query);
      else if (merged !== query.value) {
        query.value = merged;
        this._changed(false);
      }
    }
  }

  /** Repeats all queries. This is called after the user has changed something, or has returned to the tab. */
  refresh() {
    this._queries.forEach((query) => this._soon(query));
  }

  _soon(query) {
    if (query.loading) {
      // The running request is not aborted. Otherwise no request would ever finish on a slow connection.
      query.again = true;
      return;
    }
    this._schedule(query, Math.max(0, query.startedAt + LEAST_MILLIS - performance.now()));
  }

  _schedule(query, millis) {
    clearTimeout(query.timer);
    query.timer = setTimeout(() => !document.hidden && this._ask(query), millis);
  }

  async _ask(query) {
    const turn = this._turn;
    query.loading = true;
    query.again = false;
    query.startedAt = performance.now();
    const path = typeof query.path === 'function' ? query.path(query.value) : query.path;
    const before = query.value;
    let failure = '';
    try {
      const value = await (query.optional ? readIfServed(path) : read(path));
      if (turn !== this._turn) return;
      query.value = value;
    } catch (failed) {
      if (turn !== this._turn) return;
      if (failed.status === 401) {
        this._refused();
        return;
      }
      if (failed.status === 404 && query.lasts && before) {
        Object.assign(query, { merge: null, when: null, loading: false, failure: '' });
        return;
      }
      failure = failed.message;
      if (query.optional && query.value === undefined) query.value = null;
    }
    const news = query.value !== before || failure !== query.failure;
    query.failure = failure;
    query.loading = false;
    if (query.again) this._soon(query);
    else this._schedule(query, pauseOf(query));
    if (news) this._changed(true);
  }
}
