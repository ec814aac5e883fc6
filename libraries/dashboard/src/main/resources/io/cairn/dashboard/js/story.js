// Follows the leadership on the event stream, so that a page can show an election while it happens.
const state = { received: false, leader: '', term: 0, since: 0, lostAt: 0, lost: '', attempts: 0 };
const attempts = new Map();

const observeLeader = ({ leader, term }) => {
  if (leader === state.leader && term === state.term) return;
  const now = performance.now();
  if (leader === '') {
    if (state.leader) Object.assign(state, { lostAt: now, lost: state.leader });
  } else if (leader !== state.leader) {
    const seen = state.received && (state.leader || state.lost);
    Object.assign(state, { since: seen ? now : 0, lost: state.leader || state.lost, attempts: 0 });
  }
  Object.assign(state, { leader, term });
};

const observeJob = (job) => {
  if (state.received && attempts.has(job.id) && attempts.get(job.id) !== job.attempt) state.attempts += 1;
  attempts.set(job.id, job.attempt);
};

/** Applies an event of the cluster's event stream. */
export const observe = (change) => {
  observeLeader(change);
  change.jobs.forEach(observeJob);
  state.received = true;
};

/**
 * Returns what is known about the leader. `sinceMillis` and `goOn` describe the last change of leader that this
 * page has seen. `goOn` is true if no job has restarted since that change.
 */
export const leadership = () => ({
  leader: state.leader,
  term: state.term,
  lost: state.lost,
  electingMillis: state.leader || !state.lostAt ? null : performance.now() - state.lostAt,
  sinceMillis: state.since ? performance.now() - state.since : null,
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
