// Prepares the alarms for the overview page. They are the alarms that the coordinators raise, and that `cairn status` shows.

/** Returns the link to the page with details of an alarm, or null if there is none. */
const linkOf = (alarm, jobs) => {
  if (alarm.count !== 1) return null;
  const job = jobs.findLast((one) => one.name === alarm.subject);
  if (job && /^(job|no-checkpoint|checkpoint|commit|paused|output|input|watermark|future|late|bad|standby|move)/.test(alarm.kind)) return `#/jobs/${job.id}`;
  return ['no-leader', 'diverged', 'store', 'coordinator', 'churn', 'clock'].includes(alarm.kind) ? '#/members' : null;
};

/** Returns all alarms, the most severe first. If no majority confirmed the data, an alarm about that comes before the others. */
export const alarmsOf = (cluster, jobs, health) => {
  const alone = cluster.stale
    ? [{ severity: 'critical', subject: 'no majority', link: '#/members', what: `${cluster.id} shows what it knows by itself, which may be old`, why: '', next: 'start the other coordinators' }]
    : [];
  const reported = health?.alarms ?? [{ severity: 'warning', subject: 'alarms', what: 'not known', why: health?.status ?? '', next: 'look at another coordinator' }];
  return [...alone, ...reported.map((alarm) => ({ ...alarm, link: linkOf(alarm, jobs) }))];
};
