// The frame around all pages. It selects the page for the current address, and draws the header.
import { html, render } from '../vendor/lit-html.js';
import { events, whoAmI } from './api.js';
import { Live } from './live.js';
import { form } from './login.js';
import { forget, isLoggedIn, known, PREFIX } from './session.js';
import { leaderChip } from './picture.js';
import * as story from './story.js';
import * as overview from './pages/overview.js';
import * as job from './pages/job.js';
import * as checkpoint from './pages/checkpoint.js';
import * as settings from './pages/settings.js';
import * as savepoints from './pages/savepoints.js';
import * as inspect from './pages/inspect.js';
import * as members from './pages/members.js';
import * as gc from './pages/gc.js';
import * as submit from './pages/submit.js';
import * as timeline from './pages/events.js';
import * as logs from './pages/logs.js';

const ROUTES = [
  [/^#?\/?$/, overview, () => ({})],
  [/^#\/timeline(\?.*)?$/, timeline, (found) => Object.fromEntries(new URLSearchParams(found[1]))],
  [/^#\/members$/, members, () => ({})],
  [/^#\/storage$/, gc, () => ({})],
  [/^#\/submit$/, submit, () => ({})],
  [/^#\/jobs\/(\d+)$/, job, (found) => ({ job: found[1], operator: '' })],
  [/^#\/jobs\/(\d+)\/operators\/([a-z0-9_-]+)$/, job, (found) => ({ job: found[1], operator: found[2] })],
  [/^#\/jobs\/(\d+)\/logs$/, logs, (found) => ({ job: found[1] })],
  [/^#\/jobs\/(\d+)\/settings$/, settings, (found) => ({ job: found[1] })],
  [/^#\/jobs\/(\d+)\/savepoints$/, savepoints, (found) => ({ job: found[1] })],
  [/^#\/jobs\/(\d+)\/inspect(?:\/([a-z0-9_-]+))?$/, inspect, (found) => ({ job: found[1], operator: found[2] ?? '' })],
  [/^#\/jobs\/(\d+)\/checkpoints\/(\d+)$/, checkpoint, (found) => ({ job: found[1], checkpoint: found[2] })],
];
const NAV = [['#/', 'Jobs', overview], ['#/timeline', 'Timeline', timeline], ['#/members', 'Members', members], ['#/storage', 'Storage', gc]];
const RETRY_MILLIS = 700;
const TICK_MILLIS = 1000;

const shell = document.getElementById('shell');
let shown = { page: overview, params: {}, missing: '' };
let streaming = true;
let stopEvents = () => {};
let login = null;
let waits = '';

const logOut = () => {
  shown.page.leave?.();
  forget();
  askForToken('');
};

const askForToken = (why) => {
  stopEvents();
  live.stop();
  login = { why };
  draw();
};

/** Events within this time are drawn together, because hundreds of jobs cause many events a second. */
const TOGETHER_MILLIS = 700;
let drawnAt = -Infinity;
let drawing = 0;

/** The pending animation frame. All responses that arrive before that frame are drawn together. */
let frame = 0;

const drawSoon = (atOnce) => {
  const wait = atOnce ? 0 : drawnAt + TOGETHER_MILLIS - performance.now();
  if (wait <= 0 && !document.hidden) frame ||= requestAnimationFrame(draw);
  else drawing ||= setTimeout(draw, wait);
};

const live = new Live(drawSoon, logOut);

const toggleTheme = () => {
  const next = document.documentElement.dataset.theme === 'dark' ? 'light' : 'dark';
  localStorage.setItem('cairn-theme', next);
  document.documentElement.dataset.theme = next;
  draw();
};

const link = ([href, name, page]) => html`<a href=${href} aria-current=${shown.page === page ? 'page' : 'false'}>${name}</a>`;

const who = () => (known().authenticated
  ? html`<span class="who">${known().name} <span class="badge">${known().role}${known().pools ? ` in ${known().pools.join(', ')}` : ''}</span></span>${isLoggedIn() ? html`<button @click=${logOut}>Log out</button>` : ''}`
  : '');

/**
 * The last known state of the cluster. It provides links to the other coordinators if this one is lost. Below a prefix
 * there are no such links, because the coordinators' own addresses are behind the proxy.
 */
let cluster = null;

const others = () => (cluster?.members ?? []).filter(({ id }) => id !== cluster.id).map(({ id, admin }) => html` <a href="${location.protocol}//${admin}/${location.hash}">${id}</a>`);

const banner = () => {
  const failure = shown.missing || waits || live.failure;
  if (failure) return html`<div class="banner" role="alert">${failure}${cluster && !shown.missing && !PREFIX ? html`. The same page at${others()}` : ''}</div>`;
  if (live.stale) return html`<div class="banner" role="alert">No quorum: this is what one coordinator knows by itself, and may be old. ${live.stale}</div>`;
  if (!streaming) return html`<div class="banner warn" role="status">The stream of events is interrupted; the page asks every few seconds instead.</div>`;
  return '';
};

const content = (data) => {
  if (login) return form(login.why, begin, askForToken);
  if (data) return shown.page.view(data, shown.params);
  return live.failure || waits ? html`<h1>${shown.page.title(null)}</h1>` : html`<p class="loading quiet">Loading …</p>`;
};

const draw = () => {
  clearTimeout(drawing);
  cancelAnimationFrame(frame);
  drawing = 0;
  frame = 0;
  drawnAt = performance.now();
  const data = login ? null : live.data;
  cluster = data?.cluster ?? cluster;
  document.title = `${shown.page.title(data)} · Cairn`;
  render(
    html`
      <header class="top">
        <a class="brand" href="#/"><img src="icon.svg" alt="">Cairn</a>
        <nav class="pages" aria-label="Pages">${login ? '' : NAV.map(link)}</nav>
        <span class="spacer"></span>
        ${login || !cluster ? '' : leaderChip(cluster)}
        ${login ? '' : who()}
        <button class="plain" @click=${toggleTheme} aria-label="Switch between light and dark">◐</button>
      </header>
      ${login ? '' : banner()}
      <main id="main" tabindex="-1">${content(data)}</main>`,
    shell,
  );
};

/** Every page runs this query, because the header shows the leader. */
const CLUSTER = { path: 'cluster', every: 10_000, when: (change) => change.cluster };

const route = () => {
  if (login) return;
  const found = ROUTES.map(([pattern, page, params]) => [location.hash.match(pattern), page, params]).find(([match]) => match);
  const [match, page, params] = found ?? [[], overview, () => ({})];
  shown.page.leave?.();
  shown = { page, params: params(match), missing: found ? '' : `There is no page ${location.hash}` };
  live.show({ cluster: CLUSTER, ...page.queries(shown.params) });
  draw();
};

addEventListener('hashchange', (event) => {
  const stays = shown.page.stays?.(shown.params, location.hash);
  route();
  if (!stays) document.getElementById('main').focus();
});
// The address selects the page, so the link must not change it.
document.querySelector('a.skip').addEventListener('click', (event) => {
  event.preventDefault();
  document.getElementById('main').focus();
});
addEventListener('resize', () => draw());
document.addEventListener('cairn-changed', () => live.refresh());
document.addEventListener('cairn-draw', () => draw());

const onEvent = (change) => {
  story.observe(change);
  live.observe(change);
  if (change.cluster) draw();
};

const onStream = (open) => {
  if (!open) story.interrupted();
  if (open !== streaming) {
    streaming = open;
    draw();
  }
};

/**
 * Follows the event stream while the tab is visible. A hidden tab closes its stream, because a browser has only six
 * connections to a coordinator.
 */
const follow = () => {
  stopEvents();
  stopEvents = document.hidden || login ? () => {} : events(onEvent, onStream);
};

/** Shows the page once the user is known. */
const begin = () => {
  login = null;
  streaming = true;
  follow();
  route();
};

document.addEventListener('visibilitychange', () => {
  follow();
  if (!document.hidden && !login) live.refresh();
});

// Redraw regularly, so that texts such as "12 s ago" stay current.
setInterval(() => !document.hidden && !login && live.data && performance.now() - drawnAt > TOGETHER_MILLIS && draw(), TICK_MILLIS);

const start = async () => {
  try {
    await whoAmI();
    waits = '';
  } catch (failure) {
    if (failure.status === 401) {
      logOut();
      return;
    }
    waits = failure.message;
    draw();
    setTimeout(start, RETRY_MILLIS);
    return;
  }
  begin();
};
start();
