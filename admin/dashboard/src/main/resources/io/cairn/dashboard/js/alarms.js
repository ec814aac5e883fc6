// What a person on call must know first: as the coordinators judge it, the same as `cairn status`.

const ORDER = ['PENDING', 'STARTED', 'LOCAL', 'ACKED'];

/** The tasks that a checkpoint waits for, the least advanced first. */
export const waitingFor = (checkpoint) =>
  (Array.isArray(checkpoint.tasks) ? checkpoint.tasks : [])
    .filter((row) => row.phase !== 'ACKED')
    .sort((a, b) => ORDER.indexOf(a.phase) - ORDER.indexOf(b.phase) || a.task - b.task);

/** Where a person reads more. */
const linkOf = (alarm, jobs) => {
  if (alarm.count !== 1) return null;
  const job = jobs.findLast((one) => one.name === alarm.subject);
  if (job && /^(job|no-checkpoint|checkpoint|paused|output|input|watermark|future|late|bad)/.test(alarm.kind)) return `#/jobs/${job.id}`;
  return ['no-leader', 'diverged', 'store', 'coordinator', 'churn', 'clock'].includes(alarm.kind) ? '#/members' : null;
};

/** All of them, the worst first; before them what only this page can know. */
export const alarmsOf = (cluster, jobs, health) => {
  const alone = cluster.stale
    ? [{ severity: 'critical', subject: 'no majority', link: '#/members', what: `${cluster.id} shows what it knows by itself, which may be old`, why: '', next: 'start the other coordinators' }]
    : [];
  const told = health?.alarms ?? [{ severity: 'warning', subject: 'alarms', what: 'not known', why: health?.status ?? '', next: 'look at another coordinator' }];
  return [...alone, ...told.map((alarm) => ({ ...alarm, link: linkOf(alarm, jobs) }))];
};
