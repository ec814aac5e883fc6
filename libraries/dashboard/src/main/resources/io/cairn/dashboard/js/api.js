// Calls the HTTP API of the coordinator that served this page. All addresses are relative, because a proxy may add a prefix.
import { visible } from './format.js';
import { authorization, identify } from './session.js';

/** A request that was refused or failed. The message is the coordinator's own, if it sent one. */
export class ApiError extends Error {
  constructor(status, code, detail) {
    super(detail);
    this.status = status;
    this.code = code;
  }
}

const REQUEST_MILLIS = 5000;
const NO_QUORUM_MILLIS = 3000;

/** Aborts the requests of the page that is being loaded. */
let loading = new AbortController();

/**
 * Aborts the requests of the previous page. A browser has only six connections to a server, and without a quorum each
 * request holds one for seconds.
 */
export const beginLoad = () => {
  loading.abort();
  loading = new AbortController();
  answers.clear();
};

/** The last response for each path. An identical response returns the same object, so the caller can skip redrawing. */
const answers = new Map();

/**
 * Matches printable ASCII without escapes. Such JSON cannot contain invisible characters, so it can be parsed without
 * `visible`, which is several times faster.
 */
const PLAIN = /^[\x20-\x5b\x5d-\x7e]*\n?$/;

/**
 * Parses a response, and makes invisible characters in all its strings visible. Names never contain such characters, so they
 * can be sent back in commands. A stack trace keeps its lines, so the page must pass each of them through `visible`.
 * The description of an operator and the text of a log line keep their lines too.
 */
const parse = (text) => (PLAIN.test(text) ? JSON.parse(text) : JSON.parse(text, function shown(key, value) {
  if (typeof value !== 'string' || key === 'stackTrace') return value;
  const hasLines = key === 'description' || (key === 'text' && 'leftOut' in this);
  return hasLines ? value.split('\n').map((line) => visible(line.replace(/^\t+/, '  '))).join('\n') : visible(value);
}));

/**
 * Parses the users' data. Its strings stay as they are, so the page must pass them through `visible`. A number that JavaScript
 * would round keeps its digits for JSON.stringify, if the browser can do that.
 */
const parseExactly = (text) => JSON.parse(text, (key, value, { source } = {}) => (
  typeof value === 'number' && source !== undefined && source !== String(value) ? JSON.rawJSON(source) : value));

const SIGN_IN = 'a proxy in front of the coordinators wants you to sign in; reload the page';
const UNAVAILABLE = 'the proxy reaches no coordinator that is ready';
const PROXY_ERRORS = {
  401: SIGN_IN,
  403: SIGN_IN,
  413: 'the request is too large for the proxy; raise its limit (nginx: client_max_body_size)',
  502: UNAVAILABLE,
  503: UNAVAILABLE,
  504: 'the proxy gave up waiting for the coordinator; if that one is up, raise the timeout (nginx: proxy_read_timeout)',
};

/**
 * Returns the error for a response that is no success. A coordinator's error has a code. Any other gets the status 0, so that a
 * proxy's 401 or 503 is not taken for a wrong token or a lost quorum.
 */
const refusal = (status, text) => {
  try {
    const { code, detail, title } = parse(text);
    if (typeof code === 'string') return new ApiError(status, code, detail ?? title ?? 'refused');
  } catch (failure) {
    // A proxy's page is not JSON.
  }
  return new ApiError(0, 'proxy', `${PROXY_ERRORS[status] ?? 'a proxy answers in place of the coordinator'} (status ${status})`);
};

const send = async (method, path, body, given = [], millis = REQUEST_MILLIS, parser = parse) => {
  let response;
  try {
    response = await fetch(`api/v1/${path}`, {
      method,
      redirect: 'manual', // Only a proxy redirects, usually to a sign-on page that this request could not read.
      headers: { ...authorization(), ...(body === undefined ? {} : { 'Content-Type': 'application/json' }) },
      body: body === undefined ? undefined : JSON.stringify(body),
      signal: AbortSignal.any([AbortSignal.timeout(millis), ...given]),
    });
  } catch (failure) {
    throw new ApiError(0, 'unreachable', 'this coordinator does not answer; open the page of another one');
  }
  if (response.type === 'opaqueredirect') throw new ApiError(0, 'proxy', SIGN_IN);
  const text = await response.text();
  if (!response.ok) throw refusal(response.status, text);
  const last = method === 'GET' ? answers.get(path) : undefined;
  if (last?.text === text) return last.answer;
  let answer = {};
  try {
    answer = text === '' ? {} : parser(text);
  } catch (failure) {
    throw new ApiError(response.status, 'not-json', `an answer that is not JSON (status ${response.status})`);
  }
  if (method === 'GET') answers.set(path, { text, answer });
  return answer;
};

/**
 * After a read has found no quorum, reads are stale until this time. Each further read with a quorum would take seconds to
 * fail.
 */
let noQuorum = { until: 0, why: '' };

const readStale = async (path, why) => {
  const separator = path.includes('?') ? '&' : '?';
  return { ...(await send('GET', `${path}${separator}consistency=stale`, undefined, [loading.signal])), stale: why };
};

/** Reads a path. Without a quorum, returns what this coordinator knows by itself, with the reason in the field `stale`. */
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

/** Reads a path that an older coordinator may not serve. Returns null in that case. */
export const readIfServed = async (path) => {
  try {
    return await read(path);
  } catch (failure) {
    if (failure.code === 'no-such-path') return null;
    throw failure;
  }
};

export const requestId = () => (crypto.randomUUID ? crypto.randomUUID() : `${Date.now()}-${Math.random()}`);

/** Asks for state or records of the job with this id. `millis` is the timeout. */
export const inspect = (jobId, path, body = {}, millis = REQUEST_MILLIS) =>
  send('POST', `jobs/id:${jobId}/${path}`, { requestId: requestId(), ...body }, [], millis, parseExactly);

/** Returns whether a command may have been executed, although it has failed. It must then be repeated with its request id. */
export const isUncertain = (failure) => failure.status === 0 || failure.status >= 500;

const OUTCOME_MILLIS = 250;

/** Resolves to the operation with this id when it has an outcome. `pending` receives it until then. An election does not end the wait. */
export const outcomeOf = async (id, pending) => {
  for (;;) {
    try {
      const operation = await send('GET', `operations/${id}`);
      if (operation.status !== 'PENDING') return operation;
      pending(operation);
    } catch (failure) {
      if (!isUncertain(failure)) throw failure;
    }
    await new Promise((go) => { setTimeout(go, OUTCOME_MILLIS); });
  }
};

/** Sends a command. It gets a new request id unless the body has one. `millis` is the timeout. */
export const command = async (method, path, body = {}, millis = REQUEST_MILLIS) => {
  const whole = { requestId: requestId(), ...body };
  try {
    return await send(method, path, whole, [], millis);
  } catch (failure) {
    if (failure.code !== 'ambiguous-job') throw failure;
    // Another job has this job's number as its name. The prefix "id:" is not sent at first, because older leaders do not
    // know it.
    return send(method, path.replace(/^jobs\//, 'jobs/id:'), whole);
  }
};

/**
 * Uploads a job's jar, and resolves to the jar's hash. `progress` receives the uploaded fraction. This uses XMLHttpRequest,
 * because fetch cannot report upload progress.
 */
export const storeJar = (file, progress) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('POST', 'api/v1/jars');
    Object.entries({ ...authorization(), 'Content-Type': 'application/octet-stream' }).forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.onprogress = ({ loaded, total }) => progress(loaded / total);
    request.onerror = () => reject(new ApiError(0, 'unreachable', 'the upload of the jar broke off; a proxy may limit its size (nginx: client_max_body_size)'));
    request.onload = () => {
      try {
        if (request.status === 200) resolve(parse(request.responseText).sha256);
        else reject(refusal(request.status, request.responseText));
      } catch (failure) {
        reject(new ApiError(0, 'proxy', SIGN_IN)); // The request was redirected to a page.
      }
    };
    request.send(file);
  });

/** Asks the coordinator who the current user is, and stores the answer in the session. */
export const whoAmI = async () => identify(await readIfServed('whoami'));

const RETRY_MILLIS = 3000;

/** Yields the data of each event in a stream of server-sent events. */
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
 * Follows the cluster's event stream, and returns a function that ends it. `onEvent` receives each event, and `onOpen`
 * receives whether the stream is open. This does not use EventSource, because EventSource cannot send a token.
 */
export const events = (onEvent, onOpen) => {
  const ended = new AbortController();
  const listen = async () => {
    try {
      const response = await fetch('api/v1/events', { headers: authorization(), signal: ended.signal });
      if (response.ok) {
        onOpen(true);
        for await (const data of messages(response.body)) onEvent(parse(data));
      }
    } catch (failure) {
      // The stream is reopened below.
    }
    if (ended.signal.aborted) return;
    onOpen(false);
    setTimeout(listen, RETRY_MILLIS);
  };
  listen();
  return () => ended.abort();
};
