// Records what the event stream has reported since this page was opened, and measures how long the cluster had no leader.
const KEPT = 40;

const state = { received: false, leader: '', term: 0, since: 0, lostAt: 0, lost: '', gapMillis: null, attempts: 0 };
const jobs = new Map();
let happened = [];

const note = (what, tone, link) => {
  happened = [{ at: Date.now(), what, tone, link }, ...happened].slice(0, KEPT);
};

const observeLeader = ({ leader, term }) => {
  if (leader === state.leader && term === state.term) return;
  const now = performance.now();
  if (leader === '') {
    if (state.leader) {
      note(`${state.leader} is no longer the leader; the others hold an election`, 'bad', '#/members');
      Object.assign(state, { lostAt: now, lost: state.leader });
    }
  } else if (leader !== state.leader) {
    const seen = state.received && (state.leader || state.lost);
    const gap = state.leader ? 0 : now - state.lostAt;
    if (seen) note(`${leader} leads, term ${term}${gap ? `, after ${(gap / 1000).toFixed(1)} s without a leader` : ''}`, 'good', '#/members');
    Object.assign(state, { since: seen ? now : 0, gapMillis: seen ? gap : null, lost: state.leader || state.lost, attempts: 0 });
  }
  Object.assign(state, { leader, term });
};

const observeJob = (job) => {
  const before = jobs.get(job.id);
  jobs.set(job.id, { state: job.state, attempt: job.attempt });
  if (!state.received) return;
  const link = `#/jobs/${job.id}`;
  if (!before) note(`${job.name} was submitted`, '', link);
  else if (before.state !== job.state) note(`${job.name}: ${job.state}`, job.state === 'RUNNING' ? 'good' : ['FAILED', 'RESTARTING', 'HELD'].includes(job.state) ? 'bad' : '', link);
  if (before && before.attempt !== job.attempt) state.attempts += 1;
};

/** Applies an event of the cluster's event stream. */
export const observe = (change) => {
  observeLeader(change);
  change.jobs.forEach(observeJob);
  state.received = true;
};

/** Returns the recorded events, the newest first. */
export const recentEvents = () => happened;

/**
 * Returns what is known about the leader. `sinceMillis`, `gapMillis` and `goOn` describe the last change of leader that this
 * page has seen. `goOn` is true if no job has restarted since that change.
 */
export const leadership = () => ({
  leader: state.leader,
  term: state.term,
  lost: state.lost,
  electingMillis: state.leader || !state.lostAt ? null : performance.now() - state.lostAt,
  sinceMillis: state.since ? performance.now() - state.since : null,
  gapMillis: state.gapMillis,
  goOn: state.attempts === 0,
  known: state.received,
});

/**
 * Notes that the stream was interrupted. The next event is then not compared with the earlier ones, because changes in
 * between were missed.
 */
export const interrupted = () => {
  state.received = false;
};
