// Defines the dialog of each action that the pages offer, with the equivalent command line. The coordinator checks the
// user's permissions. docs/cli.md describes the commands.
import { ask, person, warn } from './dialogs.js';
import { nameOf } from './names.js';

const ENDED = ['FINISHED', 'FAILED', 'CANCELLED'];

const job = (one) => one.name;

/** The states from which a job can continue its name. The last two are the names of options and of fields in a request. */
export const STARTS = ['exact', 'older', 'fresh'];
export const START_LABEL = 'State to continue from (older and fresh repeat output)';

export const checkpoint = (one) => ask({
  title: 'Take a checkpoint',
  text: `Takes a checkpoint of ${one.name} now.`,
  button: 'Take it',
  fields: [{ name: 'mode', label: 'What to upload', options: ['incremental', 'full'], value: 'incremental' }, person.optionalField()],
  path: () => `jobs/${one.id}/checkpoints`,
  body: (v) => ({ mode: v.mode, ...person.signed(v.who) }),
  line: (v) => ['checkpoint', 'trigger', ...(v.mode === 'full' ? ['--full'] : []), job(one)],
});

export const pause = (one) => {
  const paused = one.checkpointing === 'PAUSED';
  const word = paused ? 'resume' : 'pause';
  return ask({
    title: paused ? 'Resume' : 'Pause',
    text: paused ? `Periodic checkpoints of ${one.name} begin again.` : `No periodic checkpoint of ${one.name} begins until someone resumes them. Those in progress go on.`,
    button: paused ? 'Resume' : 'Pause',
    fields: [person.field()],
    path: () => `jobs/${one.id}/checkpointing/${word}`,
    body: (v) => ({ who: person.remember(v.who) }),
    line: () => ['checkpoint', word, job(one)],
  });
};

/** Rescales the given operator, or all operators if none is given. */
export const rescale = (one, operator) => ask({
  title: operator ? `Rescale ${nameOf(one, operator.id)}` : `Rescale ${one.name}`,
  text: `Large state is copied first, while the job keeps running. Then a checkpoint is taken, and the job goes on from it with this many tasks for ${operator ? 'this operator' : 'each operator'}.`,
  button: 'Rescale it',
  fields: [{ name: 'parallelism', label: 'Parallelism', type: 'number', value: operator ? operator.parallelism : Math.max(...one.operators.map((o) => o.parallelism)), required: true }, person.field()],
  path: () => `jobs/${one.id}/rescale`,
  body: (v) => ({ who: person.remember(v.who), ...(operator ? { operators: { [operator.id]: v.parallelism } } : { parallelism: v.parallelism }) }),
  line: (v) => ['job', 'rescale', ...(operator ? ['--operator', `${operator.id}=${v.parallelism}`] : ['--parallelism', String(v.parallelism)]), job(one)],
});

/** Restarts a job. A HELD job can restart from an older checkpoint, and a job that has ended runs again under a new id. */
export const restart = (one) => {
  const held = one.state === 'HELD';
  const ended = ENDED.includes(one.state);
  const accepts = (v) => v.start === 'older' || v.start === 'fresh';
  return ask({
    title: `Restart ${one.name}`,
    text: held ? `${one.waitsFor} All checkpoints above the one that you name are given up.` : 'Every task stops and begins again from the newest completed checkpoint.',
    button: 'Restart it',
    danger: true,
    fields: [
      held ? { name: 'from', label: 'Checkpoint to restart from (0 for the newest)', type: 'number', value: 0, required: true } : null,
      ended ? { name: 'start', label: START_LABEL, options: STARTS, value: STARTS[0] } : null,
      person.field(),
    ],
    path: () => `jobs/${one.id}/restart`,
    body: (v) => ({ who: person.remember(v.who), ...(held ? { from: v.from } : {}), ...(accepts(v) ? { [v.start]: true } : {}) }),
    line: (v) => ['job', 'restart', ...(v.from ? ['--from', String(v.from)] : []), ...(accepts(v) ? [`--${v.start}`] : []), job(one)],
    done: (answer) => {
      if (answer.jobId) location.hash = `#/jobs/${answer.jobId}`;
      warn(answer);
    },
  });
};

export const stop = (one) => ask({
  title: `Stop ${one.name}`,
  text: [
    'savepoint: the sources stop where they are, and the next job of this name continues from there.',
    'drain: the input ends, all windows close, and no job can continue. cancel: at once, without a checkpoint.',
  ].join(' '),
  button: 'Stop it',
  danger: true,
  fields: [{ name: 'mode', label: 'How', options: ['savepoint', 'drain', 'cancel'], value: 'savepoint' }, person.field()],
  path: () => `jobs/${one.id}/stop`,
  body: (v) => ({ mode: v.mode, who: person.remember(v.who) }),
  line: (v) => ['job', 'stop', ...(v.mode === 'savepoint' ? [] : [`--${v.mode}`]), job(one)],
});

/** Cancels a FAILED job, which ends its alarm. */
export const cancel = (one) => ask({
  title: `Cancel ${one.name}`,
  text: 'Its alarm ends. Its checkpoints stay, so it can still be restarted.',
  button: 'Cancel it',
  danger: true,
  fields: [person.field()],
  path: () => `jobs/${one.id}/stop`,
  body: (v) => ({ mode: 'cancel', who: person.remember(v.who) }),
  line: () => ['job', 'cancel', job(one)],
});

export const stopWithSavepoint = (one) => ask({
  title: `Stop ${one.name} with a savepoint`,
  text: 'The sources stop where they are, output is committed, and the job can go on from the savepoint later.',
  button: 'Stop it',
  danger: true,
  fields: [{ name: 'name', label: 'Name (optional)' }, person.field()],
  path: () => `jobs/${one.id}/stop`,
  body: (v) => ({ mode: 'savepoint', who: person.remember(v.who), ...(v.name === '' ? {} : { savepoint: v.name }) }),
  line: (v) => ['job', 'stop', v.name ? `--savepoint=${v.name}` : '--savepoint', job(one)],
});

export const savepoint = (one) => ask({
  title: 'Take a savepoint',
  text: `Saves all state of ${one.name} in self-contained files. The job keeps running.`,
  button: 'Take it',
  fields: [{ name: 'name', label: 'Name (optional; by default savepoint-ID)' }, person.field()],
  path: () => `jobs/${one.id}/savepoints`,
  body: (v) => ({ who: person.remember(v.who), ...(v.name === '' ? {} : { name: v.name }) }),
  line: (v) => ['savepoint', 'create', job(one), ...(v.name ? [v.name] : [])],
});

export const deleteSavepoint = (one, { name, jobId = one.id, neededBy = [] }) => ask({
  title: `Delete ${name}`,
  text: [
    ...neededBy.map((needing) => `This is the only state from which ${needing} can continue. Without it, the job starts only with --older or --fresh, and repeats output.`),
    'Its files are deleted shortly afterwards. This cannot be undone.',
  ].join(' '),
  button: 'Delete it',
  danger: true,
  fields: [person.field()],
  path: () => `jobs/${jobId}/savepoints/${name}/delete`,
  body: (v) => ({ who: person.remember(v.who) }),
  line: () => ['savepoint', 'delete', jobId === one.id && !ENDED.includes(one.state) ? job(one) : `id:${jobId}`, name],
});

export const abort = (one, { id }) => ask({
  title: `Abort checkpoint ${id}`,
  text: `${one.name} goes on; what its tasks have uploaded for this checkpoint is deleted.`,
  button: 'Abort it',
  danger: true,
  fields: [person.field(), { name: 'reason', label: 'Why', value: '' }],
  path: () => `jobs/${one.id}/checkpoints/${id}/abort`,
  body: (v) => ({ who: person.remember(v.who), reason: v.reason }),
  line: (v) => ['checkpoint', 'abort', ...(v.reason ? [`--reason=${v.reason}`] : []), job(one), String(id)],
});

export const change = (one, name, value) => ask({
  title: `Change ${name}`,
  text: 'It takes effect at once, and survives failovers and restarts.',
  button: 'Change it',
  fields: [{ name: 'value', label: name, type: 'number', value, required: true }, person.field()],
  method: 'PATCH',
  path: () => `jobs/${one.id}/settings`,
  body: (v) => ({ who: person.remember(v.who), settings: { [name]: v.value } }),
  line: (v) => ['job', 'set', job(one), `${name}=${v.value}`],
});

export const drain = ({ id }) => ask({
  title: `Drain ${id}`,
  text: 'Its jobs move to other agents, each with a checkpoint, as soon as there is room and their state is copied. It gets no new tasks until someone undoes this.',
  button: 'Drain it',
  danger: true,
  fields: [person.field()],
  path: () => `agents/${id}/drain`,
  body: (v) => ({ who: person.remember(v.who) }),
  line: () => ['agent', 'drain', id],
});

export const undrain = ({ id }) => ask({
  title: `Give ${id} tasks again`,
  text: 'Jobs that are placed from now on may use its slots.',
  button: 'Give it tasks',
  fields: [person.field()],
  path: () => `agents/${id}/undrain`,
  body: (v) => ({ who: person.remember(v.who) }),
  line: () => ['agent', 'undrain', id],
});

export const readmit = ({ id }) => ask({
  title: `Readmit ${id}`,
  text: 'It gets tasks again. If it is still sick, it is excluded again after 30 seconds.',
  button: 'Readmit it',
  fields: [person.field()],
  path: () => `agents/${id}/readmit`,
  body: (v) => ({ who: person.remember(v.who) }),
  line: () => ['agent', 'readmit', id],
});

export const transfer = (members) => ask({
  title: 'Transfer leadership',
  text: 'Checkpoints in progress go on under the new leader.',
  button: 'Transfer it',
  fields: [{ name: 'to', label: 'To', options: members.filter((m) => m.role !== 'LEADER' && m.role !== 'NOT_VOTING' && m.verdict !== 'UNREACHABLE').map((m) => m.id) }],
  path: () => 'leader/transfer',
  body: (v) => ({ to: v.to }),
  line: (v) => ['leader', 'transfer', '--to', v.to ?? ''],
});

export const removeMember = ({ id }) => ask({
  title: `Remove ${id}`,
  text: 'It stops voting. A majority of the remaining coordinators must be healthy.',
  button: 'Remove it',
  danger: true,
  path: () => `members/${id}/remove`,
  line: () => ['member', 'remove', id],
});

export const deleteOrphans = () => ask({
  title: 'Delete the orphans',
  text: 'A new plan is made and followed. Only what belongs to an ended checkpoint and is unreferenced is deleted.',
  button: 'Delete them',
  danger: true,
  path: () => 'gc/run',
  line: () => ['gc', 'run'],
});
