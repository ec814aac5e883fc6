// The HTTP API of the coordinator that served this page.
import { visible } from './format.js';
import { authorization, identify } from './session.js';

/** A refusal or a failure, with the words of the coordinator where there are any. */
export class ApiError extends Error {
  constructor(status, code, detail) {
    super(detail);
    this.status = status;
    this.code = code;
  }
}

const REQUEST_MILLIS = 5000;
const NO_QUORUM_MILLIS = 3000;

/** Of what a page is being loaded with. */
let loading = new AbortController();

/** Gives up what an older load still waits for: a browser has six connections, and without a quorum each answer takes seconds. */
export const beginLoad = () => {
  loading.abort();
  loading = new AbortController();
  answers.clear();
};

/** What this page was told last, by path: who hears the same again gets the same object, and draws nothing. */
const answers = new Map();

/** Printable ASCII without an escape has nothing to hide either, and is parsed several times as fast. */
const PLAIN = /^[\x20-\x5b\x5d-\x7e]*\n?$/;

/** Every text that a page gets has passed here; names, which go back in commands, have nothing to hide. */
const parse = (text) => (PLAIN.test(text) ? JSON.parse(text) : JSON.parse(text, (key, value) => (typeof value === 'string' ? visible(value) : value)));

const send = async (method, path, body, given = [], millis = REQUEST_MILLIS) => {
  let response;
  try {
    response = await fetch(`/api/v1/${path}`, {
      method,
      headers: { ...authorization(), ...(body === undefined ? {} : { 'Content-Type': 'application/json' }) },
      body: body === undefined ? undefined : JSON.stringify(body),
      signal: AbortSignal.any([AbortSignal.timeout(millis), ...given]),
    });
  } catch (failure) {
    throw new ApiError(0, 'unreachable', 'this coordinator does not answer; open the page of another one');
  }
  const text = await response.text();
  const last = method === 'GET' ? answers.get(path) : undefined;
  if (last?.text === text) return last.answer;
  let answer = {};
  try {
    answer = text === '' ? {} : parse(text);
  } catch (failure) {
    throw new ApiError(response.status, 'not-json', `an answer that is not JSON (status ${response.status})`);
  }
  if (!response.ok) {
    throw new ApiError(response.status, answer.code ?? '', answer.detail ?? answer.title ?? 'refused');
  }
  if (method === 'GET') answers.set(path, { text, answer });
  return answer;
};

/** Until when nobody is asked for a quorum again, as each answer without one takes seconds. */
let noQuorum = { until: 0, why: '' };

const readStale = async (path, why) => {
  const separator = path.includes('?') ? '&' : '?';
  return { ...(await send('GET', `${path}${separator}consistency=stale`, undefined, [loading.signal])), stale: why };
};

/** Reads; where no quorum answers, what this coordinator knows by itself, marked as stale. */
export const read = async (path) => {
  if (performance.now() < noQuorum.until) return readStale(path, noQuorum.why);
  try {
    return await send('GET', path, undefined, [loading.signal]);
  } catch (failure) {
    if (failure.status !== 503) throw failure;
    noQuorum = { until: performance.now() + NO_QUORUM_MILLIS, why: failure.message };
    return readStale(path, failure.message);
  }
};

/** Reads what an older coordinator may not serve; null then. */
export const readIfServed = async (path) => {
  try {
    return await read(path);
  } catch (failure) {
    if (failure.code === 'no-such-path') return null;
    throw failure;
  }
};

/** A command; its request id makes it safe to send again. `millis`: how long it may take. */
export const command = async (method, path, body = {}, millis = REQUEST_MILLIS) => {
  const whole = { requestId: crypto.randomUUID ? crypto.randomUUID() : `${Date.now()}-${Math.random()}`, ...body };
  try {
    return await send(method, path, whole, [], millis);
  } catch (failure) {
    if (failure.code !== 'ambiguous-job') throw failure;
    // Another job is called as this one is numbered. Not at first: a leader of before knows no "id:".
    return send(method, path.replace(/^jobs\//, 'jobs/id:'), whole);
  }
};

/** Stores a job's jar, and tells how much of it is there, from 0 to 1; the hash of its content. A fetch cannot tell. */
export const storeJar = (file, progress) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('POST', '/api/v1/jars');
    Object.entries({ ...authorization(), 'Content-Type': 'application/octet-stream' }).forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.onprogress = ({ loaded, total }) => progress(loaded / total);
    request.onerror = () => reject(new ApiError(0, 'unreachable', 'this coordinator does not take the jar'));
    request.onload = () => {
      let answer = {};
      try {
        answer = parse(request.responseText);
      } catch (failure) {
        // the status says enough
      }
      if (request.status === 200) resolve(answer.sha256);
      else reject(new ApiError(request.status, answer.code ?? '', answer.detail ?? `the jar is refused with status ${request.status}`));
    };
    request.send(file);
  });

/** Asks who looks, and remembers the answer. */
export const whoAmI = async () => identify(await readIfServed('whoami'));

const RETRY_MILLIS = 3000;

/** The data of each event of a stream in the format of server-sent events. */
async function* messages(body) {
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  for (;;) {
    const { value, done } = await reader.read();
    if (done) return;
    text += value;
    const events = text.split('\n\n');
    text = events.pop();
    for (const event of events) {
      const data = event.split('\n').filter((line) => line.startsWith('data: ')).map((line) => line.slice(6)).join('\n');
      if (data) yield data;
    }
  }
}

/**
 * Calls back at each event of the cluster, and says whether the stream is open; what it returns ends
 * it. Not an EventSource: that cannot say who asks.
 */
export const events = (onEvent, onOpen) => {
  const ended = new AbortController();
  const listen = async () => {
    try {
      const response = await fetch('/api/v1/events', { headers: authorization(), signal: ended.signal });
      if (response.ok) {
        onOpen(true);
        for await (const data of messages(response.body)) onEvent(parse(data));
      }
    } catch (failure) {
      // it is opened again below
    }
    if (ended.signal.aborted) return;
    onOpen(false);
    setTimeout(listen, RETRY_MILLIS);
  };
  listen();
  return () => ended.abort();
};
