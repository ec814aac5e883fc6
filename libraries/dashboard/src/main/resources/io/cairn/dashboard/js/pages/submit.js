// The page that submits a job. It uploads the jar, lets an agent evaluate the job's definition, and shows the graph before
// the job runs.
import { html } from '../../vendor/lit-html.js';
import { command, isUncertain, requestId, storeJar } from '../api.js';
import { START_LABEL, STARTS } from '../commands.js';
import { lineView, person, shellLine, warn } from '../dialogs.js';
import { graph } from '../flow.js';
import { may } from '../session.js';
import { crumbs } from '../parts.js';

/** The timeout for planning a job, during which an agent downloads the jar and runs the job's definition. */
const PLAN_MILLIS = 25_000;
const PAUSE_MILLIS = 500;
const EVALUATING = 'An agent is evaluating the job’s definition …';
const EMPTY = { jar: '', sha256: '', uploaded: 0, classes: [], plan: null, failure: '', busy: '', values: {} };

let form = EMPTY;
let pool = '';
let timer = 0;
let turn = 0;
/** Stays the same until the form changes or the outcome is known, so that a repeated press submits one job. */
let id = requestId();

export const title = () => 'Submit a job';

export const queries = () => ({});

const set = (news) => {
  form = { ...form, ...news };
  document.dispatchEvent(new Event('cairn-draw'));
};

/** Derives a job's name from its class as the CLI does, for example `flight-delays` from `io.acme.FlightDelays`. */
const nameOf = (entryClass) => entryClass.slice(entryClass.lastIndexOf('.') + 1).replace(/([a-z0-9])([A-Z])/g, '$1-$2').toLowerCase();

const argumentLines = () => form.values.arguments.split('\n').map((line) => line.trim()).filter((line) => line !== '');

/** Returns the arguments that the user has typed as lines of the form `KEY=VALUE`. */
const typedArguments = () => argumentLines().filter((line) => line.indexOf('=') > 0).map((line) => [line.slice(0, line.indexOf('=')).trim(), line.slice(line.indexOf('=') + 1).trim()]);

/** Returns all arguments. The parallelism is one of them, as in the CLI. */
const allArguments = () => Object.fromEntries([...typedArguments(), ...(form.values.parallelism ? [['parallelism', form.values.parallelism]] : [])]);

/** Names the pool only if there is one, because coordinators before 0.6.0 know no pools. */
const inPool = () => (pool ? { pool } : {});

const graphWith = async (more) => (await command('POST', 'plans', { ...inPool(), jarSha256: form.sha256, entryClass: form.values.entryClass, arguments: { ...allArguments(), ...more } }, PLAN_MILLIS)).graph;

/** Returns the job's graph. If the job ignores the argument `parallelism`, each operator that is not fixed gets it, as in the CLI. */
const wanted = async () => {
  const parallelism = Number(allArguments().parallelism);
  const own = await graphWith({});
  if (!(parallelism > 0)) return own;
  const other = await graphWith({ parallelism: String(parallelism + 1) }).catch((failure) => {
    if (failure.code !== 'invalid-job') throw failure;
  });
  return JSON.stringify(other) === JSON.stringify(own) ? { ...own, operators: own.operators.map((node) => (node.fixed ? node : { ...node, parallelism })) } : own;
};

const plan = async () => {
  const mine = ++turn;
  if (!form.values.entryClass) return;
  const wrong = argumentLines().find((line) => line.indexOf('=') < 1);
  if (wrong) {
    set({ plan: null, busy: '', failure: `The argument '${wrong}' should have the form KEY=VALUE.` });
    return;
  }
  set({ busy: EVALUATING, failure: '' });
  try {
    const planned = await wanted();
    if (mine === turn) set({ plan: planned, busy: '' });
  } catch (failure) {
    if (mine === turn) set({ plan: null, failure: failure.message, busy: '' });
  }
};

const take = async (file) => {
  if (!file) return;
  turn += 1;
  set({ ...EMPTY, jar: file.name, busy: 'Uploading the jar …' });
  try {
    const sha256 = await storeJar(file, (uploaded) => set({ uploaded }));
    set({ sha256, uploaded: 1, busy: 'An agent is listing the jobs in the jar …' });
    const { entryClasses } = await command('POST', 'plans', { ...inPool(), jarSha256: sha256 }, PLAN_MILLIS);
    const entryClass = entryClasses[0] ?? '';
    set({ classes: entryClasses, busy: '', failure: entryClass ? '' : 'no class of this jar implements io.cairn.api.Job', values: { entryClass, name: nameOf(entryClass), interval: '10', standbys: '0', start: STARTS[0], savepoint: '', who: person.field()?.value, parallelism: '', arguments: '' } });
    plan();
  } catch (failure) {
    set({ failure: failure.message, busy: '' });
  }
};

const typed = (event) => {
  const { name, value } = event.target;
  if (name === 'pool') pool = value.trim();
  if (name === 'jar' || form.values[name] === value) return;
  const values = { ...form.values, [name]: value };
  if (name === 'entryClass') values.name = nameOf(value);
  id = requestId();
  set({ values });
  if (['entryClass', 'arguments', 'parallelism'].includes(name)) {
    turn += 1;
    set({ busy: EVALUATING });
    clearTimeout(timer);
    timer = setTimeout(plan, PAUSE_MILLIS);
  }
};

const restore = ({ start, savepoint }) => ({ ...(start === STARTS[0] ? {} : { [start]: true }), ...(savepoint ? { savepoint } : {}) });

const submit = async (event) => {
  event.preventDefault();
  set({ busy: 'The job is submitted …', failure: '' });
  try {
    const answer = await command('POST', 'jobs', {
      requestId: id,
      ...person.signed(form.values.who),
      name: form.values.name,
      entryClass: form.values.entryClass,
      jarSha256: form.sha256,
      arguments: allArguments(),
      graph: form.plan,
      ...inPool(),
      // Coordinators before 0.4.0 refuse standbyCopies, and one of them may still be the leader.
      policy: { intervalMillis: Math.round(Number(form.values.interval) * 1000), ...(form.values.standbys === '1' ? { standbyCopies: 1 } : {}) },
      restore: restore(form.values),
    });
    form = EMPTY;
    id = requestId();
    location.hash = `#/jobs/${answer.jobId}`;
    warn(answer);
  } catch (failure) {
    if (!isUncertain(failure)) id = requestId();
    set({ failure: failure.message, busy: '' });
  }
};

const line = () => {
  const { entryClass, name, interval, standbys, start, savepoint, parallelism } = form.values;
  return shellLine([
    'job', 'submit', form.jar, '--class', entryClass, '--name', name,
    ...(pool ? ['--pool', pool] : []),
    ...(parallelism ? ['--parallelism', parallelism] : []),
    ...(interval === '10' ? [] : ['--interval', String(Math.round(Number(interval) * 1000))]),
    ...(standbys === '1' ? ['--standby-copies', '1'] : []),
    ...(start === STARTS[0] ? [] : [`--${start}`]),
    ...(savepoint ? ['--from-savepoint', savepoint] : []),
    ...typedArguments().flatMap(([key, value]) => ['--set', `${key}=${value}`]),
  ]);
};

const drop = (event) => {
  event.preventDefault();
  take(event.dataTransfer.files[0]);
};

const jarView = () => html`
  <label class="drop" @dragover=${(event) => event.preventDefault()} @drop=${drop}>
    <input type="file" name="jar" accept=".jar" class="hidden" @change=${(event) => take(event.target.files[0])}>
    <strong>${form.jar || 'Choose the job\'s jar'}</strong>
    <span class="quiet">${form.sha256 ? 'another one' : 'or drop it here'}</span>
    ${form.jar && form.uploaded < 1 ? html`<progress max="1" .value=${form.uploaded} aria-label="uploaded"></progress>` : ''}
  </label>`;

const fields = () => html`
  <div class="fields">
    <label class="field"><span>Job</span><select name="entryClass">${form.classes.map((name) => html`<option ?selected=${name === form.values.entryClass}>${name}</option>`)}</select></label>
    <label class="field"><span>Name, unique among running jobs</span><input name="name" required .value=${form.values.name}></label>
    <label class="field"><span>Seconds between checkpoints</span><input name="interval" type="number" min="0" step="any" required .value=${form.values.interval}></label>
    <label class="field"><span>Parallelism (optional; by default the job's own)</span><input name="parallelism" type="number" min="1" .value=${form.values.parallelism}></label>
    <label class="field"><span>Standby copies of the state (0 or 1)</span><input name="standbys" type="number" min="0" max="1" required .value=${form.values.standbys}></label>
    <label class="field"><span>${START_LABEL}</span><select name="start">${STARTS.map((start) => html`<option ?selected=${start === form.values.start}>${start}</option>`)}</select></label>
    <label class="field"><span>Savepoint to start from, as JOB/NAME (optional)</span><input name="savepoint" .value=${form.values.savepoint}></label>
    ${person.field() ? html`<label class="field"><span>${person.field().label}</span><input name="who" .value=${form.values.who}></label>` : ''}
    <label class="field whole"><span>Arguments, one in a line: KEY=VALUE</span><textarea name="arguments" rows="3" spellcheck="false" .value=${form.values.arguments}></textarea></label>
  </div>`;

export const view = () => html`
  ${crumbs(html`<a href="#/">Jobs</a> / new`)}
  <h1>Submit a job</h1>
  ${may('operator') ? html`<form class="card submit" @submit=${submit} @input=${typed} @change=${typed}>
    <label class="field"><span>Pool, whose agents load the jar (optional)</span><input name="pool" .value=${pool}></label>
    ${jarView()}
    ${form.classes.length ? fields() : ''}
    <p class="quiet" role="status">${form.busy}</p>
    ${form.failure ? html`<p role="alert" class="refusal">${form.failure}</p>` : ''}
    ${form.classes.length ? html`${lineView(line())}<div class="actions"><button class="primary" ?disabled=${!form.plan || form.busy !== ''}>Submit it</button></div>` : ''}
  </form>
  ${form.plan ? html`<section class="card flow"><h2>What it will do</h2>${graph({ name: form.values.name, ...form.plan }, null, '')}</section>` : ''}`
    : html`<p>Your role does not allow it; an operator may.</p>`}`;
