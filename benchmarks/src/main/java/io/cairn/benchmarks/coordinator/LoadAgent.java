package io.cairn.benchmarks.coordinator;

import io.cairn.agent.session.Dialer;
import io.cairn.agent.session.Report;
import io.cairn.agent.session.SessionClient;
import io.cairn.agent.session.SessionClientSettings;
import io.cairn.agent.session.SessionListener;
import io.cairn.process.HostPort;
import io.cairn.protocol.FormatLevel;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.protocol.v1.Welcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;

/**
 * A simulated agent. It connects to the leader with the real {@link SessionClient}, but runs no
 * tasks. When a checkpoint starts, it immediately acknowledges the checkpoint for every task that
 * is assigned to this agent. Only the thread of the session client may access the agent's state.
 */
final class LoadAgent implements SessionListener, AutoCloseable {
  private final String id;
  private final LoadWatch watch;
  private final SessionClient session;
  private final Map<Long, LoadedJob> jobs = new HashMap<>();

  /**
   * Creates an agent that is not connected until {@link #start} is called.
   *
   * @param thread the thread on which the session client runs
   * @param watch is notified when a checkpoint completes, and when the agent connects or loses its
   *     connection
   */
  LoadAgent(
      AgentHello hello,
      List<String> coordinators,
      Dialer dialer,
      ScheduledExecutorService thread,
      LoadWatch watch) {
    this.id = hello.getAgentId();
    this.watch = watch;
    SessionClientSettings settings = new SessionClientSettings(hello, coordinators, List.of());
    this.session = new SessionClient(settings, dialer, thread, System::nanoTime, this);
  }

  /** Returns the message with which a new agent introduces itself. */
  static AgentHello hello(String id, HostPort data, int slots) {
    return AgentHello.newBuilder()
        .setProtocolVersion(SessionClientSettings.PROTOCOL_VERSION)
        .setFormatLevel(FormatLevel.NEWEST)
        .setAgentId(id)
        .setNonce(UUID.randomUUID().toString())
        .setDataHost(data.host())
        .setDataPort(data.port())
        .setSlots(slots)
        .build();
  }

  String id() {
    return id;
  }

  void start() {
    session.start("");
  }

  /** Repeats an overdue heartbeat, as a thread of a real agent does. */
  void keepAlive() {
    session.keepAlive();
  }

  @Override
  public void deploy(Deploy deploy) {
    LoadedJob known = jobs.get(deploy.getJobId());
    if (known != null && known.attempt() == deploy.getAttempt()) {
      return;
    }
    List<Integer> tasks = new ArrayList<>();
    for (int task = 0; task < deploy.getPlacesCount(); task++) {
      if (deploy.getPlaces(task).getAgentId().equals(id)) {
        tasks.add(task);
      }
    }
    jobs.put(deploy.getJobId(), new LoadedJob(id, deploy.getJobId(), deploy.getAttempt(), tasks));
    List<Report> running = new ArrayList<>();
    for (int task : tasks) {
      running.add(
          new Report.Status(
              TaskStatusUpdate.newBuilder()
                  .setJobId(deploy.getJobId())
                  .setAttempt(deploy.getAttempt())
                  .setTask(task)
                  .setPhase(TaskPhase.TASK_PHASE_RUNNING)
                  .build()));
    }
    session.reportAll(running);
  }

  @Override
  public void view(JobView view) {
    LoadedJob job = jobs.get(view.getJobId());
    if (job != null) {
      for (RunningCheckpoint running : view.getRunningList()) {
        if (running.getAcksWanted()) {
          List<Report> acks = job.acks(running.getCheckpointId(), running.getBaseCheckpoint());
          if (!acks.isEmpty()) {
            session.reportAll(acks);
          }
        }
      }
    }
    watch.viewed(view.getJobId(), view.getCompletedCheckpoint());
  }

  @Override
  public void welcomed(Welcome welcome, String coordinator) {
    watch.welcomed(id, welcome.getTerm());
  }

  @Override
  public void ackSent(CheckpointComplete ack, long term) {
    // The benchmark counts completed checkpoints, not single acks.
  }

  @Override
  public void ackConfirmed(CheckpointComplete ack, long term) {
    // The benchmark counts completed checkpoints, not single acks.
  }

  @Override
  public void members(List<Member> members) {
    // The members do not change during a benchmark.
  }

  @Override
  public void lost(long term, String coordinator, String reason) {
    watch.lost(id, reason);
  }

  @Override
  public void refusedForGood(Refused.Code code, String reason) {
    watch.broken(id + ": " + reason);
  }

  @Override
  public void broken(String what) {
    watch.broken(id + ": " + what);
  }

  @Override
  public List<HostedAttempt> hosted() {
    List<HostedAttempt> hosted = new ArrayList<>();
    for (LoadedJob job : jobs.values()) {
      hosted.add(HostedAttempt.newBuilder().setJobId(job.id()).setAttempt(job.attempt()).build());
    }
    return hosted;
  }

  @Override
  public List<UploadProgress> progress() {
    return List.of();
  }

  @Override
  public void close() {
    session.close();
  }
}
