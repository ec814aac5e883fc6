# promtool test rules cairn-rules-test.yaml
rule_files: [cairn-rules.yaml]
evaluation_interval: 15s

tests:
  - name: all coordinators are dead, and so have no figures; another cluster is well
    interval: 15s
    input_series:
      - {series: 'up{job="cairn-coordinators",cluster="main",instance="c1"}', values: "1x20 0x20"}
      - {series: 'up{job="cairn-coordinators",cluster="main",instance="c2"}', values: "0x40"}
      - {series: 'cairn_raft_led{job="cairn-coordinators",cluster="main",instance="c1"}', values: "1x20 stale"}
      - {series: 'cairn_verdict{job="cairn-coordinators",cluster="main",instance="c1"}', values: "1x20 stale"}
      - {series: 'up{job="cairn-coordinators",cluster="other",instance="c9"}', values: "1x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: CairnCoordinatorsSilent}
      - eval_time: 7m
        alertname: CairnCoordinatorsSilent
        exp_alerts:
          - exp_labels: {severity: page, cluster: main}
            exp_annotations:
              summary: "Cairn main: no coordinator answers"
              next: "systemctl status cairn-coordinator on their machines; docs/troubleshooting.md#exit-codes"
      - eval_time: 6m
        alertname: CairnProcessSilent
        exp_alerts:
          - exp_labels: {severity: ticket, job: cairn-coordinators, cluster: main, instance: c2}
            exp_annotations:
              summary: "Cairn main: c2 does not answer Prometheus"
              next: "/targets says why: it has ended, or its token or certificate does not count"
      - {eval_time: 7m, alertname: CairnNotWatched}
      - {eval_time: 7m, alertname: CairnNoLeader}

  - name: nothing is scraped at all
    interval: 15s
    input_series: []
    alert_rule_test:
      - eval_time: 6m
        alertname: CairnNotWatched
        exp_alerts:
          - exp_labels: {severity: page, job: cairn-coordinators}
            exp_annotations:
              summary: "Prometheus scrapes no Cairn coordinator, so no other Cairn alert can fire"
              next: "look for the scrape job cairn-coordinators at /targets"

  - name: the targets of one cluster disappear, and another only loses one coordinator
    interval: 1m
    input_series:
      - {series: 'up{job="cairn-coordinators",cluster="main",namespace="one",instance="c1"}', values: "1x5 stale"}
      - {series: 'up{job="cairn-coordinators",cluster="other",namespace="two",instance="c1"}', values: "1x5 stale"}
      - {series: 'up{job="cairn-coordinators",cluster="other",namespace="two",instance="c2"}', values: "1x20"}
    alert_rule_test:
      - {eval_time: 8m, alertname: CairnClusterVanished}
      - eval_time: 15m
        alertname: CairnClusterVanished
        exp_alerts:
          - exp_labels: {severity: page, cluster: main, namespace: one}
            exp_annotations:
              summary: "Cairn main: Prometheus finds no coordinator, so no other alert can fire"
              next: "look for its coordinators at /targets; if you have removed the cluster, silence this for six hours"

  - name: c3 is cut off and thinks that all is lost; then the others lose their leader, too
    interval: 15s
    input_series:
      - {series: 'cairn_raft_led{cluster="main",instance="c1"}', values: "1x20 0x20"}
      - {series: 'cairn_raft_led{cluster="main",instance="c3"}', values: "0x40"}
      - {series: 'cairn_verdict{cluster="main",instance="c1"}', values: "1x40"}
      - {series: 'cairn_verdict{cluster="main",instance="c3"}', values: "2x40"}
    alert_rule_test:
      - {eval_time: 5m, alertname: CairnNoLeader}
      - {eval_time: 5m, alertname: CairnUsersLose}
      - {eval_time: 5m, alertname: CairnRedundancyLost}
      - eval_time: 6m
        alertname: CairnNoLeader
        exp_alerts:
          - exp_labels: {severity: page, cluster: main}
            exp_annotations:
              summary: "Cairn main: there is no leader, so no checkpoint can complete"
              next: "cairn member list; docs/troubleshooting.md#the-majority-is-lost"

  - name: redundancy is lost in one cluster, and users lose something in another
    interval: 15s
    input_series:
      - {series: 'cairn_raft_led{cluster="main",instance="c1"}', values: "1x80"}
      - {series: 'cairn_verdict{cluster="main",instance="c1"}', values: "1x80"}
      - {series: 'cairn_raft_led{cluster="other",instance="c1"}', values: "1x80"}
      - {series: 'cairn_verdict{cluster="other",instance="c1"}', values: "2x80"}
    alert_rule_test:
      - eval_time: 1m
        alertname: CairnUsersLose
        exp_alerts:
          - exp_labels: {severity: page, cluster: other}
            exp_annotations:
              summary: "Cairn other: a critical alarm affects users now"
              next: "cairn status: the first line says what, and what to do"
      - eval_time: 11m
        alertname: CairnRedundancyLost
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main}
            exp_annotations:
              summary: "Cairn main: there is a warning; one more failure may affect users"
              next: "cairn status: the first line says what, and what to do"

  - name: an agent without a session
    interval: 15s
    input_series:
      - {series: 'cairn_session_connected{cluster="main",instance="a1"}', values: "1x20"}
      - {series: 'cairn_session_connected{cluster="main",instance="a2"}', values: "0x20"}
    alert_rule_test:
      - eval_time: 3m
        alertname: CairnAgentCutOff
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, instance: a2}
            exp_annotations:
              summary: "Cairn main: agent a2 does not reach the leader"
              next: "its log says why: the network, its certificate or its agentSecret"

  - name: certificates that end in one day, in ten and in thirty, and a process without
    interval: 15s
    input_series:
      - {series: 'cairn_certificate_end_seconds{cluster="main",instance="c1"}', values: "86400x8"}
      - {series: 'cairn_certificate_end_seconds{cluster="main",instance="c2"}', values: "864000x8"}
      - {series: 'cairn_certificate_end_seconds{cluster="main",instance="c3"}', values: "2592000x8"}
      - {series: 'cairn_certificate_end_seconds{cluster="main",instance="a1"}', values: "Inf"}
    alert_rule_test:
      - eval_time: 0m
        alertname: CairnCertificateEndsNow
        exp_alerts:
          - exp_labels: {severity: page, cluster: main, instance: c1}
            exp_annotations: &one
              summary: "Cairn main: the certificate of c1 expires in 1d 0h 0m 0s"
              next: "cairn tls issue, and replace its two files: docs/security.md#make-and-renew-certificates"
      - eval_time: 0m
        alertname: CairnCertificateEnds
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, instance: c1}
            exp_annotations: *one
          - exp_labels: {severity: ticket, cluster: main, instance: c2}
            exp_annotations:
              summary: "Cairn main: the certificate of c2 expires in 10d 0h 0m 0s"
              next: "cairn tls issue, and replace its two files: docs/security.md#make-and-renew-certificates"

  - name: one process still has a certificate of an authority that ends in ten days
    interval: 15s
    input_series:
      - {series: 'cairn_authority_end_seconds{cluster="main",instance="c1"}', values: "864000x8"}
      - {series: 'cairn_authority_end_seconds{cluster="main",instance="c2"}', values: "86400000x8"}
      - {series: 'cairn_authority_end_seconds{cluster="other",instance="c1"}', values: "2592000x8"}
    alert_rule_test:
      - eval_time: 0m
        alertname: CairnAuthorityEnds
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main}
            exp_annotations:
              summary: "Cairn main: its certificate authority expires in 10d 0h 0m 0s"
              next: "replace the authority: docs/security.md#make-and-renew-certificates"

  # Prometheus' own clock may be wrong as well: here it is ten seconds behind all of them.
  - name: one clock is an hour ahead
    interval: 15s
    input_series:
      - {series: 'cairn_clock_seconds{cluster="main",instance="c1"}', values: "10+15x20"}
      - {series: 'cairn_clock_seconds{cluster="main",instance="c2"}', values: "3610+15x20"}
      - {series: 'cairn_clock_seconds{cluster="main",instance="c3"}', values: "11+15x20"}
      - {series: 'cairn_clock_seconds{cluster="main",instance="a1"}', values: "10+15x20"}
      - {series: 'cairn_clock_seconds{cluster="main",instance="a2"}', values: "10+15x20"}
    alert_rule_test:
      - eval_time: 2m
        alertname: CairnClocksDiffer
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, instance: c2}
            exp_annotations:
              summary: "Cairn main: the clock of c2 is 1h 0m 0s ahead of the others"
              next: "set it, and let NTP keep it: times in lists and logs are wrong while it leads"

  - name: a heap of which 90 % is needed, one of which half is, and another program's
    interval: 15s
    input_series:
      - {series: 'jvm_gc_live_data_size_bytes{job="cairn-agents",cluster="main",instance="a1"}', values: "90x80"}
      - {series: 'jvm_gc_max_data_size_bytes{job="cairn-agents",cluster="main",instance="a1"}', values: "100x80"}
      - {series: 'jvm_gc_live_data_size_bytes{job="cairn-agents",cluster="main",instance="a2"}', values: "50x80"}
      - {series: 'jvm_gc_max_data_size_bytes{job="cairn-agents",cluster="main",instance="a2"}', values: "100x80"}
      - {series: 'jvm_gc_live_data_size_bytes{job="shop",instance="s1"}', values: "90x80"}
      - {series: 'jvm_gc_max_data_size_bytes{job="shop",instance="s1"}', values: "100x80"}
    alert_rule_test:
      - eval_time: 16m
        alertname: CairnHeapFull
        exp_alerts:
          - exp_labels: {severity: ticket, job: cairn-agents, cluster: main, instance: a1}
            exp_annotations:
              summary: "Cairn main: a1 needs nearly all of its Java heap"
              next: "a larger -Xmx in its CAIRN_JAVA_OPTS: docs/configuration.md#memory"

  # The job "stuck" makes no progress from minute 20 on. "slow" has a checkpoint interval of one
  # hour. "new" starts in minute 50. "ended" has no tasks.
  - name: a job without checkpoints, told by two coordinators
    interval: 1m
    input_series:
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="well",job_id="1",instance="c1"}', values: "0+1x60"}
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="stuck",job_id="2",instance="c1"}', values: "0+1x20 20x40"}
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="stuck",job_id="2",instance="c2"}', values: "0+1x20 20x40"}
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="slow",job_id="3",instance="c1"}', values: "7x60"}
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="new",job_id="4",instance="c1"}', values: "_x50 1x10"}
      - {series: 'cairn_job_lastCompletedCheckpointId{cluster="main",job="ended",job_id="5",instance="c1"}', values: "7x60"}
      - {series: 'cairn_job_checkpointInterval{cluster="main",job="well",job_id="1",instance="c1"}', values: "60000x60"}
      - {series: 'cairn_job_checkpointInterval{cluster="main",job="stuck",job_id="2",instance="c1"}', values: "60000x60"}
      - {series: 'cairn_job_checkpointInterval{cluster="main",job="slow",job_id="3",instance="c1"}', values: "3600000x60"}
      - {series: 'cairn_job_checkpointInterval{cluster="main",job="new",job_id="4",instance="c1"}', values: "_x50 60000x10"}
      - {series: 'cairn_job_checkpointInterval{cluster="main",job="ended",job_id="5",instance="c1"}', values: "60000x60"}
      - {series: 'cairn_job_runningTasks{cluster="main",job="well",job_id="1",instance="c1"}', values: "8x60"}
      - {series: 'cairn_job_runningTasks{cluster="main",job="stuck",job_id="2",instance="c1"}', values: "8x60"}
      - {series: 'cairn_job_runningTasks{cluster="main",job="slow",job_id="3",instance="c1"}', values: "8x60"}
      - {series: 'cairn_job_runningTasks{cluster="main",job="new",job_id="4",instance="c1"}', values: "_x50 8x10"}
      - {series: 'cairn_job_runningTasks{cluster="main",job="ended",job_id="5",instance="c1"}', values: "0x60"}
    alert_rule_test:
      - {eval_time: 45m, alertname: CairnJobWithoutCheckpoint}
      - eval_time: 55m
        alertname: CairnJobWithoutCheckpoint
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: stuck, job_id: 2}
            exp_annotations:
              summary: "Cairn main: job stuck has completed no checkpoint for half an hour"
              next: "cairn checkpoint watch stuck; docs/troubleshooting.md#a-checkpoint-never-completes"

  - name: a job whose checkpoints fail, and one that restarts
    interval: 1m
    input_series:
      - {series: 'cairn_job_numberOfFailedCheckpoints{cluster="main",job="orders",job_id="1",instance="c1"}', values: "0+1x20"}
      - {series: 'cairn_job_numberOfFailedCheckpoints{cluster="main",job="flights",job_id="2",instance="c1"}', values: "40x20"}
      - {series: 'cairn_job_numRestarts{cluster="main",job="orders",job_id="1",instance="c1"}', values: "40x20"}
      - {series: 'cairn_job_numRestarts{cluster="main",job="flights",job_id="2",instance="c1"}', values: "0+1x20"}
    alert_rule_test:
      - eval_time: 15m
        alertname: CairnCheckpointsFail
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: 1}
            exp_annotations:
              summary: "Cairn main: checkpoints of job orders fail"
              next: "cairn checkpoint list orders"
      - eval_time: 15m
        alertname: CairnJobRestarts
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: flights, job_id: 2}
            exp_annotations:
              summary: "Cairn main: job flights keeps failing and restarting"
              next: "cairn job show flights"

  - name: a job misses its commit goal for a while
    interval: 1m
    input_series:
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="commit-goal"}', values: "0 0 1 1 0x3"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnCommitGoalMissed}
      - eval_time: 3m
        alertname: CairnCommitGoalMissed
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: more than 1 % of the records of job orders keep missing its commit goal"
              next: "cairn job show orders; docs/commit-latency.md#when-the-goal-is-missed"
      - {eval_time: 5m, alertname: CairnCommitGoalMissed}

  - name: the leader raises output-waits for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_sink_waiting_seconds{cluster="main",instance="c1",job="orders",job_id="7",operator="table",store="jdbc:postgresql://db/shop"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="output-waits"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_sink_waiting_seconds{cluster="main",instance="c1",job="clicks",job_id="8",operator="table",store="jdbc:postgresql://db/shop"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="output-waits"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnOutputWaits}
      - eval_time: 3m
        alertname: CairnOutputWaits
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7", operator: table, store: "jdbc:postgresql://db/shop"}
            exp_annotations:
              summary: "Cairn main: output of job orders has waited 1m 30s for the store of table jdbc:postgresql://db/shop"
              next: "cairn job show orders; docs/troubleshooting.md#output-waits"
      - {eval_time: 5m, alertname: CairnOutputWaits}

  - name: the leader raises input-unreachable for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_input_unreachable_seconds{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="input-unreachable"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_input_unreachable_seconds{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="input-unreachable"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnInputUnreachable}
      - eval_time: 3m
        alertname: CairnInputUnreachable
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: job orders has been unable to read its input for 1m 30s"
              next: "cairn job show orders; docs/troubleshooting.md#a-source-cannot-read"
      - {eval_time: 5m, alertname: CairnInputUnreachable}

  - name: the leader raises watermark-stalled for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_watermark_stalled_seconds{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="watermark-stalled"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_watermark_stalled_seconds{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="watermark-stalled"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnWatermarkStalled}
      - eval_time: 3m
        alertname: CairnWatermarkStalled
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: the watermark of job orders has been stalled for 1m 30s while records arrive"
              next: "cairn job show orders; docs/troubleshooting.md#the-watermark-stands-still"
      - {eval_time: 5m, alertname: CairnWatermarkStalled}

  - name: the leader raises watermark-ahead for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_watermark_ahead_seconds{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="watermark-ahead"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_watermark_ahead_seconds{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="watermark-ahead"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnWatermarkAhead}
      - eval_time: 3m
        alertname: CairnWatermarkAhead
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: the watermark of job orders is 1m 30s ahead of the clock"
              next: "cairn job show orders; docs/troubleshooting.md#timestamps-are-ahead-of-the-clock"
      - {eval_time: 5m, alertname: CairnWatermarkAhead}

  - name: the leader raises future-timestamps for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_future_records{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="future-timestamps"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_future_records{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="future-timestamps"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnFutureTimestamps}
      - eval_time: 3m
        alertname: CairnFutureTimestamps
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: job orders has read 90 records with timestamps far ahead of the clock"
              next: "cairn job show orders; docs/troubleshooting.md#timestamps-are-ahead-of-the-clock"
      - {eval_time: 5m, alertname: CairnFutureTimestamps}

  - name: the leader raises late-records for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_late_records{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="late-records"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_late_records{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="late-records"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnLateRecordsDropped}
      - eval_time: 3m
        alertname: CairnLateRecordsDropped
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: job orders has dropped 90 late records"
              next: "cairn job show orders; docs/troubleshooting.md#late-records-are-dropped"
      - {eval_time: 5m, alertname: CairnLateRecordsDropped}

  - name: the leader raises bad-records for a while for one job, and never for another with the same measure
    interval: 1m
    input_series:
      - {series: 'cairn_job_bad_records{cluster="main",instance="c1",job="orders",job_id="7"}', values: "0 0 90x5"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="bad-records"}', values: "0 0 1 1 0x3"}
      - {series: 'cairn_job_bad_records{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "90x7"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="bad-records"}', values: "0x7"}
    alert_rule_test:
      - {eval_time: 1m, alertname: CairnBadRecords}
      - eval_time: 3m
        alertname: CairnBadRecords
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: job orders has skipped 90 bad records, or written them as dead letters"
              next: "cairn job show orders; docs/troubleshooting.md#bad-records"
      - {eval_time: 5m, alertname: CairnBadRecords}

  - name: one job lacks a standby for long, and another only briefly
    interval: 1m
    input_series:
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="orders",job_id="7",kind="standby-missing"}', values: "0 1x14 0x3"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="standby-behind"}', values: "0 1x5 0x12"}
      - {series: 'cairn_job_alarm{cluster="main",instance="c1",job="clicks",job_id="8",kind="move-waits"}', values: "0 1x14 0x3"}
    alert_rule_test:
      - {eval_time: 5m, alertname: CairnStandbyNotReady}
      - eval_time: 12m
        alertname: CairnStandbyNotReady
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7", kind: standby-missing}
            exp_annotations:
              summary: "Cairn main: job orders has the alarm standby-missing, so it may recover slowly from the loss of an agent"
              next: "cairn job show orders; docs/troubleshooting.md#a-standby-is-not-in-step"
      - eval_time: 12m
        alertname: CairnMoveWaits
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: clicks, job_id: "8"}
            exp_annotations:
              summary: "Cairn main: a drain or a rescale of job clicks cannot proceed"
              next: "cairn job show clicks; docs/troubleshooting.md#a-drain-or-a-rescale-does-not-finish"
      - {eval_time: 18m, alertname: CairnStandbyNotReady}
      - {eval_time: 18m, alertname: CairnMoveWaits}

  - name: backups stop, fail or leave a job out, while an ended job and another cluster need none
    interval: 5m
    input_series:
      - {series: 'cairn_job_lastBackupTimestamp{cluster="main",instance="c1",job="orders",job_id="7"}', values: "3600000x340"}
      - {series: 'cairn_job_lastFailedBackupTimestamp{cluster="main",instance="c1",job="orders",job_id="7"}', values: "-1x23 7200000x316"}
      - {series: 'cairn_job_runningTasks{cluster="main",instance="c1",job="orders",job_id="7"}', values: "2x340"}
      - {series: 'cairn_job_lastBackupTimestamp{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "-1x340"}
      - {series: 'cairn_job_runningTasks{cluster="main",instance="c1",job="clicks",job_id="8"}', values: "2x340"}
      - {series: 'cairn_job_lastBackupTimestamp{cluster="main",instance="c1",job="ended",job_id="6"}', values: "3600000x340"}
      - {series: 'cairn_job_runningTasks{cluster="main",instance="c1",job="ended",job_id="6"}', values: "0x340"}
      - {series: 'cairn_job_lastBackupTimestamp{cluster="test",instance="c1",job="trial",job_id="1"}', values: "-1x340"}
      - {series: 'cairn_job_runningTasks{cluster="test",instance="c1",job="trial",job_id="1"}', values: "2x340"}
    alert_rule_test:
      - {eval_time: 150m, alertname: CairnBackupFailed}
      - eval_time: 4h
        alertname: CairnBackupFailed
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: the last backup of job orders has failed"
              next: "read the output of the last 'cairn cluster backup', and run it again; docs/operations.md#back-up"
      - {eval_time: 25h, alertname: CairnBackupTooOld}
      - {eval_time: 25h, alertname: CairnBackupMissing}
      - eval_time: 28h
        alertname: CairnBackupTooOld
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: orders, job_id: "7"}
            exp_annotations:
              summary: "Cairn main: the last good backup of job orders is 1d 3h 0m 0s old"
              next: "read the output of the last 'cairn cluster backup', and run it again; docs/operations.md#back-up"
      - eval_time: 28h
        alertname: CairnBackupMissing
        exp_alerts:
          - exp_labels: {severity: ticket, cluster: main, job: clicks, job_id: "8"}
            exp_annotations:
              summary: "Cairn main: job clicks is more than a day old, and has no backup"
              next: "read the output of the last 'cairn cluster backup', and run it again; docs/operations.md#back-up"
