package io.cairn.coordinator.session;

import io.cairn.admin.answer.LogLine;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.leader.JobPlans;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.agents.AgentSigns;
import io.cairn.coordinator.leader.agents.FailedLinks;
import io.cairn.coordinator.leader.agents.KeptSnapshots;
import io.cairn.coordinator.leader.agents.TaskCopy;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.text.PrivateText;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.Confirmed;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.ExitAnswer;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.JobLine;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.PlanQuestion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The session between this leader and one registered agent process. The agent sends heartbeats and
 * reports. A report holds task statuses, checkpoint acks and sink commits. The leader writes these
 * to the Raft log, and then confirms the report to the agent.
 *
 * <p>Only the single thread that runs all sessions may use this class. An invalid report causes an
 * IllegalArgumentException, and the caller then closes the connection. A heartbeat never ends the
 * session; see {@link HeartbeatEntries}.
 */
final class AgentSession {
  private final FramedConnection<CoordinatorMessage> connection;
  private final SessionSettings settings;
  private final Term term;
  private final Placement self;
  private final JobPush push;
  private final FollowPush follows;
  private final HeartbeatEntries entries;
  private final LibraryHints libraries = new LibraryHints();

  /** The reports that are not confirmed yet. {@link Backpressure} bounds their number. */
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();

  private boolean lacksStore;
  private long lastBatch;
  private long confirmed;
  private long confirmationSent;
  private List<Member> sentMembers;

  private static final class Pending {
    private final long batch;
    private boolean applied;

    private Pending(long batch) {
      this.batch = batch;
    }
  }

  /**
   * Creates the session after the message Welcome has been sent.
   *
   * @param sentMembers the coordinators that were listed in that message
   */
  AgentSession(
      FramedConnection<CoordinatorMessage> connection,
      Term term,
      Placement self,
      List<Member> sentMembers,
      CopyBoard copies,
      SessionSettings settings) {
    this.settings = settings;
    this.sentMembers = sentMembers;
    this.connection = connection;
    this.term = term;
    this.self = self;
    this.entries = new HeartbeatEntries(self.agent());
    this.push = new JobPush(connection, term, self);
    this.follows = new FollowPush(connection, term, self.agent(), copies);
  }

  AgentId agent() {
    return self.agent();
  }

  Incarnation incarnation() {
    return self.incarnation();
  }

  FramedConnection<CoordinatorMessage> connection() {
    return connection;
  }

  JobPush push() {
    return push;
  }

  FollowPush follows() {
    return follows;
  }

  /**
   * Checks a report, records it as pending, and returns the events that the caller must propose.
   */
  List<Event> report(AgentReport report, boolean storeIsOut, int formatLevel) {
    if (report.getBatch() <= lastBatch) {
      throw new IllegalArgumentException(
          "batch " + report.getBatch() + " after batch " + lastBatch);
    }
    List<Event> events = ReportEvents.of(report, storeIsOut || lacksStore, formatLevel);
    if (lacksStore) {
      events.replaceAll(ReportEvents::withoutDamage);
    }
    lastBatch = report.getBatch();
    pending.add(new Pending(lastBatch));
    Failpoint.BEFORE_PROPOSE.reached();
    return events;
  }

  /**
   * Records that a report's events have been applied. The report is confirmed once all earlier
   * reports are applied too.
   */
  void applied(long batch) {
    for (Pending waiting : pending) {
      waiting.applied |= waiting.batch == batch;
    }
    while (!pending.isEmpty() && pending.peek().applied) {
      confirmed = pending.remove().batch;
    }
    confirm();
  }

  /** Sends the messages that were postponed while the connection's send buffer was full. */
  void resume(ClusterState state, JobViewCache cache) {
    push.resume(state, cache);
    follows.resume(state);
    confirm();
  }

  /** Returns the status in a heartbeat, which {@link #heartbeat} has already recorded. */
  AgentLiveness.Reported reported(AgentHeartbeat heartbeat, FailedLinks links, ClusterState state) {
    Map<JobId, KeptSnapshots.Of> jobs = new HashMap<>();
    entries.each(
        heartbeat.getKeptList(),
        kept ->
            jobs.put(
                new JobId(kept.getJobId()),
                new KeptSnapshots.Of(
                    new CheckpointId(kept.getCheckpointId()), new HashSet<>(kept.getTasksList()))));
    return new AgentLiveness.Reported(
        heartbeat.getStuckTasks(),
        heartbeat.getDiskFull(),
        new KeptSnapshots(jobs),
        copies(heartbeat),
        fetched(heartbeat),
        signs(heartbeat, links, state));
  }

  private AgentSigns signs(AgentHeartbeat heartbeat, FailedLinks links, ClusterState state) {
    Map<Placement, FailedLinks.Link> failed = new LinkedHashMap<>();
    AgentState own = state.agent(agent());
    if (own != null) {
      links
          .of(own, state)
          .forEach(
              (to, link) ->
                  failed.put(
                      new Placement(to, Objects.requireNonNull(state.agent(to)).incarnation()),
                      link));
    }
    Map<AgentSigns.Upload, Long> uploaded = new HashMap<>();
    entries.each(
        heartbeat.getProgressList(),
        one ->
            uploaded.put(
                new AgentSigns.Upload(
                    new JobId(one.getJobId()),
                    new CheckpointId(one.getCheckpointId()),
                    one.getTask()),
                one.getUploadedBytes()));
    AgentSigns signs = ProbeMessages.signs(heartbeat.getProbes(), failed, uploaded);
    lacksStore = signs.probe(Symptom.STORE).isFailing();
    return signs;
  }

  private Map<JobId, Long> fetched(AgentHeartbeat heartbeat) {
    Map<JobId, Long> upgrades = new HashMap<>();
    entries.each(
        heartbeat.getCopiesList(),
        job -> {
          if (job.getUpgrade() > 0) {
            upgrades.put(new JobId(job.getJobId()), job.getUpgrade());
          }
        });
    return upgrades;
  }

  private Map<JobId, Map<TaskKey, TaskCopy>> copies(AgentHeartbeat heartbeat) {
    Map<JobId, Map<TaskKey, TaskCopy>> jobs = new TreeMap<>();
    entries.each(
        heartbeat.getCopiesList(),
        job -> {
          Map<TaskKey, TaskCopy> tasks = new HashMap<>();
          for (io.cairn.protocol.v1.TaskCopy copy : job.getTasksList()) {
            io.cairn.protocol.v1.TaskKey task = copy.getTask();
            tasks.put(
                new TaskKey(task.getOperator(), task.getInstance(), task.getParallelism()),
                new TaskCopy(
                    new CheckpointId(copy.getCheckpointId()),
                    copy.getBehindMillis(),
                    copy.getMissingBytes(),
                    copy.getTrouble()));
          }
          jobs.put(new JobId(job.getJobId()), tasks);
        });
    return jobs;
  }

  /** Records the content of a heartbeat, and answers it. */
  void heartbeat(
      AgentHeartbeat heartbeat,
      LiveProgress progress,
      ClusterState state,
      JobViewCache cache,
      List<Member> members) {
    hear(heartbeat, progress);
    hearOfWaits(heartbeat, progress, state);
    hearOfResources(heartbeat, progress, state);
    progress.releases().heard(self, heartbeat.getRelease(), state);
    InspectionMessages.hear(agent(), heartbeat, entries, progress);
    Set<JobId> hosted = new HashSet<>();
    entries.each(heartbeat.getHostedList(), attempt -> hosted.add(new JobId(attempt.getJobId())));
    push.hosts(hosted, state, cache);
    if (connection.isWritable()) {
      HeartbeatReply.Builder reply =
          HeartbeatReply.newBuilder().setTerm(term.value()).setSequence(heartbeat.getSequence());
      if (!members.equals(sentMembers)) {
        reply.addAllMembers(members);
        sentMembers = members;
      }
      reply.setStay(heartbeat.getStopping() && StoppingAgents.shouldStay(state, agent()));
      reply.addAllProbedPeers(ProbeMessages.peersOf(agent(), state));
      reply.setExit(
          progress.health().diagnosis().mayExit(self)
              ? ExitAnswer.EXIT_ANSWER_GRANTED
              : ExitAnswer.EXIT_ANSWER_WAIT);
      if (progress.health().seeksSuccessor()) {
        reply.addAllProbedCoordinators(members);
      }
      entries.each(
          heartbeat.getWatchedJobsList(),
          job ->
              StatisticsMessages.of(new JobId(job), agent(), state)
                  .ifPresent(reply::addStatistics));
      String pool = ProbeMessages.poolOf(agent(), state);
      libraries.addTo(reply, state, pool);
      InspectionMessages.addTo(reply, agent(), heartbeat, progress, state);
      if (!ProbeMessages.isSpared(agent(), state)) {
        for (JobPlans.Question asked : progress.plans().next(agent(), pool)) {
          reply.addPlans(RecordCodec.encode(asked, PlanQuestion.parser()));
        }
      }
      connection.send(settings.answer().setHeartbeatReply(reply).build());
    }
  }

  private void hearOfWaits(AgentHeartbeat heartbeat, LiveProgress progress, ClusterState state) {
    entries.each(
        heartbeat.getActivityList(),
        task -> {
          JobState job = task.hasWaits() ? state.job(new JobId(task.getJobId())) : null;
          if (job != null) {
            progress.waits().put(job, task.getTask(), task.getWaits());
          }
        });
  }

  private void hearOfResources(
      AgentHeartbeat heartbeat, LiveProgress progress, ClusterState state) {

    progress
        .codeWarnings()
        .put(self, ProcessMessages.warnings(agent(), heartbeat.getCodeWarningsList()));
    if (heartbeat.getProbes().hasExhaustion() && state.hasLevel(RuleLevel.CAREFUL_HEALING)) {
      progress
          .kills()
          .isExhausted(ProcessMessages.kill(self, heartbeat.getProbes().getExhaustion()), state);
    } else if (heartbeat.getMemoryShortage().isEmpty() || heartbeat.getLeaving()) {
      progress.kills().isSafe(self);
    } else {
      progress.kills().isShortOfMemory(self, heartbeat.getMemoryShortage(), state);
    }
  }

  private void hear(AgentHeartbeat heartbeat, LiveProgress progress) {
    entries.each(
        heartbeat.getProgressList(),
        upload ->
            progress.put(
                new JobId(upload.getJobId()),
                new CheckpointId(upload.getCheckpointId()),
                upload.getTask(),
                RecordCodec.decode(
                    LiveProgress.Upload.class,
                    upload.toBuilder()
                        .setTrouble(
                            AgentTexts.error(upload.getTrouble(), upload.getPublicRangesList()))
                        .build())));
    entries.each(
        heartbeat.getAligningList(),
        alignment ->
            progress.put(
                new JobId(alignment.getJobId()),
                new CheckpointId(alignment.getCheckpointId()),
                alignment.getTask(),
                RecordCodec.decode(LiveProgress.Alignment.class, alignment)));
    entries.each(
        heartbeat.getActivityList(),
        task ->
            progress
                .tasks()
                .put(new JobId(task.getJobId()), task.getTask(), ProgressReports.counters(task)));
    List<FailedLinks.Link> links = new ArrayList<>();
    entries.each(
        heartbeat.getFailedLinksList(),
        link -> links.add(RecordCodec.decode(FailedLinks.Link.class, link)));
    progress.links().put(agent(), incarnation(), links);
    entries.each(
        heartbeat.getProbes().getStoreWarningsList(),
        warning -> progress.storeWarnings().put(ProbeMessages.warning(warning)));
    entries.each(
        heartbeat.getLinesList(),
        line -> progress.log().add(new JobId(line.getJobId()), logLine(line)));
    entries.each(
        heartbeat.getPlansList(),
        plan ->
            progress
                .plans()
                .answered(plan.getNumber(), RecordCodec.decode(JobPlans.Answer.class, plan)));
  }

  private LogLine logLine(JobLine line) {
    return new LogLine(
        line.getAtMillis(),
        self.agent().toString(),
        line.getTask(),
        line.getLevel(),
        line.getLogger(),
        PrivateText.of(line.getText(), line.getPublicRangesList()),
        line.getLeftOut());
  }

  /**
   * Sends a confirmation of no report, which agents of all releases take as a sign of life. Any
   * thread may call this method.
   */
  void showAlive() {
    if (connection.isWritable()) {
      connection.send(
          settings.answer().setConfirmed(Confirmed.newBuilder().setTerm(term.value())).build());
    }
  }

  private void confirm() {
    if (confirmed > confirmationSent && connection.isWritable()) {
      Failpoint.BEFORE_CONFIRM.reached();
      confirmationSent = confirmed;
      connection.send(
          CoordinatorMessage.newBuilder()
              .setConfirmed(Confirmed.newBuilder().setTerm(term.value()).setBatch(confirmed))
              .build());
    }
  }

  @Override
  public String toString() {
    return "agent " + self.agent() + " (incarnation " + self.incarnation() + ")";
  }
}
