# Alerting rules for Cairn. The severity "page" needs action at once, and "ticket" can wait until
# the morning.
#
#   promtool test rules cairn-rules-test.yaml
#
# The scrape jobs are those of prometheus.yaml, each target with a label "cluster".
groups:
  - name: cairn-cluster
    rules:
      # This rule uses "up", which Prometheus writes itself, because a dead process has no metrics.
      - alert: CairnCoordinatorsSilent
        expr: max by (cluster) (up{job="cairn-coordinators"}) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: no coordinator answers"
          next: "systemctl status cairn-coordinator on their machines; docs/troubleshooting.md#exit-codes"

      - alert: CairnNotWatched
        expr: absent(up{job="cairn-coordinators"})
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Prometheus scrapes no Cairn coordinator, so no other Cairn alert can fire"
          next: "look for the scrape job cairn-coordinators at /targets"

      # With service discovery, the targets of a cluster disappear with its machines or pods.
      - alert: CairnClusterVanished
        expr: |
          (max by (cluster, namespace) (present_over_time(up{job="cairn-coordinators"}[6h]))
            unless on (cluster) up{job="cairn-coordinators"})
            and on () up{job="cairn-coordinators"}
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: Prometheus finds no coordinator, so no other alert can fire"
          next: "look for its coordinators at /targets; if you have removed the cluster, silence this for six hours"

      - alert: CairnNoLeader
        expr: max by (cluster) (cairn_raft_led) == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: there is no leader, so no checkpoint can complete"
          next: "cairn member list; docs/troubleshooting.md#the-majority-is-lost"

      # Coordinators without a leader are left out, because their view may be out of date.
      - alert: CairnUsersLose
        expr: max by (cluster) (cairn_verdict and cairn_raft_led == 1) == 2
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: a critical alarm affects users now"
          next: "cairn status: the first line says what, and what to do"

      - alert: CairnRedundancyLost
        expr: max by (cluster) (cairn_verdict and cairn_raft_led == 1) == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: there is a warning; one more failure may affect users"
          next: "cairn status: the first line says what, and what to do"

  - name: cairn-processes
    rules:
      - alert: CairnProcessSilent
        expr: up{job=~"cairn-(coordinators|agents)"} == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: {{ $labels.instance }} does not answer Prometheus"
          next: "/targets says why: it has ended, or its token or certificate does not count"

      - alert: CairnAgentCutOff
        expr: cairn_session_connected == 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: agent {{ $labels.instance }} does not reach the leader"
          next: "its log says why: the network, its certificate or its agentSecret"

      - alert: CairnCertificateEnds
        expr: cairn_certificate_end_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations: &certificate
          summary: "Cairn {{ $labels.cluster }}: the certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          next: "cairn tls issue, and replace its two files: docs/security.md#make-and-renew-certificates"

      - alert: CairnCertificateEndsNow
        expr: cairn_certificate_end_seconds - time() < 2 * 86400
        labels: {severity: page}
        annotations: *certificate

      # Three weeks leave time to replace it, and cert-manager renews its authorities before that.
      - alert: CairnAuthorityEnds
        expr: min by (cluster) (cairn_authority_end_seconds) - time() < 21 * 86400
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: its certificate authority expires in {{ $value | humanizeDuration }}"
          next: "replace the authority: docs/security.md#make-and-renew-certificates"

      # Each clock's offset at the time of its scrape is compared with the median offset of the
      # cluster.
      - record: cairn:clock_ahead:seconds
        expr: |
          (cairn_clock_seconds - timestamp(cairn_clock_seconds))
            - on (cluster) group_left
          quantile by (cluster) (0.5, cairn_clock_seconds - timestamp(cairn_clock_seconds))

      - alert: CairnClocksDiffer
        expr: cairn:clock_ahead:seconds > 2 or cairn:clock_ahead:seconds < -2
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: the clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} ahead of the others"
          next: "set it, and let NTP keep it: times in lists and logs are wrong while it leads"

      - alert: CairnHeapFull
        expr: jvm_gc_live_data_size_bytes{job=~"cairn-.*"} / jvm_gc_max_data_size_bytes > 0.85
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: {{ $labels.instance }} needs nearly all of its Java heap"
          next: "a larger -Xmx in its CAIRN_JAVA_OPTS: docs/configuration.md#memory"

  # All coordinators report the same values for a job. The label "job" can route an alert to the
  # job's team. If users are affected, a rule above has already paged.
  - name: cairn-jobs
    rules:
      # This rule watches checkpoint ids instead of times, so wrong clocks do not matter. It is
      # meant for jobs with at least three intervals in half an hour. "cairn status" uses each job's
      # own interval.
      - alert: CairnJobWithoutCheckpoint
        expr: |
          max by (cluster, job, job_id) (changes(cairn_job_lastCompletedCheckpointId[30m])) == 0
            and max by (cluster, job, job_id) (cairn_job_checkpointInterval) > 0 < 600000
            and max by (cluster, job, job_id) (cairn_job_runningTasks) > 0
            and max by (cluster, job, job_id) (cairn_job_runningTasks offset 30m) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has completed no checkpoint for half an hour"
          next: "cairn checkpoint watch {{ $labels.job }}; docs/troubleshooting.md#a-checkpoint-never-completes"

      - alert: CairnCheckpointsFail
        expr: max by (cluster, job, job_id) (delta(cairn_job_numberOfFailedCheckpoints[15m])) > 3
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: checkpoints of job {{ $labels.job }} fail"
          next: "cairn checkpoint list {{ $labels.job }}"

      - alert: CairnJobRestarts
        expr: max by (cluster, job, job_id) (delta(cairn_job_numRestarts[15m])) > 3
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} keeps failing and restarting"
          next: "cairn job show {{ $labels.job }}"

  # These rules stay silent in a cluster for which "cairn cluster backup" has never run. They are
  # meant for one backup a day. Jobs that do not run get no backup, and have their own alerts.
  - name: cairn-backups
    rules:
      - alert: CairnBackupTooOld
        expr: |
          time() - max by (cluster, job, job_id) (cairn_job_lastBackupTimestamp > 0) / 1000 > 26 * 3600
            and max by (cluster, job, job_id) (cairn_job_runningTasks) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: the last good backup of job {{ $labels.job }} is {{ $value | humanizeDuration }} old"
          next: &backup "read the output of the last 'cairn cluster backup', and run it again; docs/operations.md#back-up"

      - alert: CairnBackupMissing
        expr: |
          max by (cluster, job, job_id) (cairn_job_lastBackupTimestamp) == -1
            and max by (cluster, job, job_id) (cairn_job_runningTasks) > 0
            and max by (cluster, job, job_id) (cairn_job_runningTasks offset 26h)
            and on (cluster) cairn_job_lastBackupTimestamp > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} is more than a day old, and has no backup"
          next: *backup

      # "for" leaves time for the retries of a scheduler.
      - alert: CairnBackupFailed
        expr: |
          max by (cluster, job, job_id) (cairn_job_lastFailedBackupTimestamp)
            > max by (cluster, job, job_id) (cairn_job_lastBackupTimestamp)
            and max by (cluster, job, job_id) (cairn_job_runningTasks) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: the last backup of job {{ $labels.job }} has failed"
          next: *backup

  # Only the leader has these metrics. Each rule takes its value from a metric, but fires only if
  # the leader has raised an alarm. The leader knows the job's checkpoint interval, and can tell a
  # replay from a stall. For critical alarms, CairnUsersLose has already paged.
  - name: cairn-output
    rules:
      - alert: CairnOutputWaits
        expr: |
          max by (cluster, job, job_id, operator, store) (cairn_sink_waiting_seconds) >= 12
            and on (cluster, job_id) cairn_job_alarm{kind="output-waits"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: output of job {{ $labels.job }} has waited {{ $value | humanizeDuration }} for the store of {{ $labels.operator }} {{ $labels.store }}"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#output-waits"

      - alert: CairnCommitGoalMissed
        expr: max by (cluster, job, job_id) (cairn_job_alarm{kind="commit-goal"}) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: more than 1 % of the records of job {{ $labels.job }} keep missing its commit goal"
          next: "cairn job show {{ $labels.job }}; docs/commit-latency.md#when-the-goal-is-missed"

      - alert: CairnInputUnreachable
        expr: |
          max by (cluster, job, job_id) (cairn_job_input_unreachable_seconds)
            and on (cluster, job_id) cairn_job_alarm{kind="input-unreachable"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has been unable to read its input for {{ $value | humanizeDuration }}"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#a-source-cannot-read"

      - alert: CairnWatermarkStalled
        expr: |
          max by (cluster, job, job_id) (cairn_job_watermark_stalled_seconds)
            and on (cluster, job_id) cairn_job_alarm{kind="watermark-stalled"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: the watermark of job {{ $labels.job }} has been stalled for {{ $value | humanizeDuration }} while records arrive"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#the-watermark-stands-still"

      - alert: CairnWatermarkAhead
        expr: |
          max by (cluster, job, job_id) (cairn_job_watermark_ahead_seconds)
            and on (cluster, job_id) cairn_job_alarm{kind="watermark-ahead"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: the watermark of job {{ $labels.job }} is {{ $value | humanizeDuration }} ahead of the clock"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#timestamps-are-ahead-of-the-clock"

      - alert: CairnFutureTimestamps
        expr: |
          max by (cluster, job, job_id) (cairn_job_future_records)
            and on (cluster, job_id) cairn_job_alarm{kind="future-timestamps"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has read {{ $value }} records with timestamps far ahead of the clock"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#timestamps-are-ahead-of-the-clock"

      - alert: CairnLateRecordsDropped
        expr: |
          max by (cluster, job, job_id) (cairn_job_late_records)
            and on (cluster, job_id) cairn_job_alarm{kind="late-records"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has dropped {{ $value }} late records"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#late-records-are-dropped"

      - alert: CairnBadRecords
        expr: |
          max by (cluster, job, job_id) (cairn_job_bad_records)
            and on (cluster, job_id) cairn_job_alarm{kind="bad-records"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has skipped {{ $value }} bad records, or written them as dead letters"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#bad-records"

  # The leader raises these alarms only for problems that last, so a takeover or a first copy does
  # not trigger the rules. "for" leaves time for planned work, such as the restart of a machine.
  - name: cairn-standbys
    rules:
      - alert: CairnStandbyNotReady
        expr: max by (cluster, job, job_id, kind) (cairn_job_alarm{kind=~"standby-.+"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: job {{ $labels.job }} has the alarm {{ $labels.kind }}, so it may recover slowly from the loss of an agent"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#a-standby-is-not-in-step"

      - alert: CairnMoveWaits
        expr: max by (cluster, job, job_id) (cairn_job_alarm{kind="move-waits"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Cairn {{ $labels.cluster }}: a drain or a rescale of job {{ $labels.job }} cannot proceed"
          next: "cairn job show {{ $labels.job }}; docs/troubleshooting.md#a-drain-or-a-rescale-does-not-finish"
