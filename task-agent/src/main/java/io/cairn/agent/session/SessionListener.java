package io.cairn.agent.session;

import io.cairn.protocol.v1.AlignmentProgress;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.ClientAnswer;
import io.cairn.protocol.v1.ClientQuestion;
import io.cairn.protocol.v1.CodeWarning;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.FailedLink;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobCopies;
import io.cairn.protocol.v1.JobLine;
import io.cairn.protocol.v1.JobStatistics;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.KeptSnapshots;
import io.cairn.protocol.v1.KeyAnswer;
import io.cairn.protocol.v1.KeyQuestion;
import io.cairn.protocol.v1.Library;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.protocol.v1.ProbedPeer;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.TapOrder;
import io.cairn.protocol.v1.TapSamples;
import io.cairn.protocol.v1.TaskActivity;
import io.cairn.protocol.v1.UnfencedAttempt;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.protocol.v1.Welcome;
import java.util.List;

/**
 * Connects the agent's session with the leading coordinator to the rest of the agent. The session
 * passes the leader's messages to this listener, and asks it for the content of each heartbeat. All
 * methods are called on the session's thread and must not block. Messages from an older term are
 * never passed on.
 */
public interface SessionListener {

  /**
   * Called when a leader has registered this agent. The listener should store the cluster's id and
   * members from the message.
   */
  void welcomed(Welcome welcome, String coordinator);

  /** Called when a coordinator has sent the list of the cluster's members. */
  void members(List<Member> members);

  /** Called when the session has broken or timed out. The search for a leader has already begun. */
  void lost(long term, String coordinator, String reason);

  /**
   * Called with tasks to run. The leader repeats the deployment in each new session until all tasks
   * of the attempt run.
   */
  void deploy(Deploy deploy);

  /**
   * Called with a job view, the message that describes the desired state of a job on this agent.
   * The leader repeats the view in each new session.
   */
  void view(JobView view);

  /**
   * Called with the snapshots of a job that this agent is to keep copies of. Each message replaces
   * the earlier ones about that job.
   */
  default void follow(Follow follow) {}

  /** Called with the libraries of the running jobs, which this agent should download in advance. */
  default void librariesInUse(List<Library> libraries) {}

  /** Returns the copies that this agent has of snapshots whose tasks run elsewhere. */
  default List<JobCopies> copies() {
    return List.of();
  }

  /** Returns whether a copy has reached a new checkpoint since the last call of {@link #copies}. */
  default boolean hasNewCopies() {
    return false;
  }

  /**
   * Returns whether new code has seen its first record since the last call of {@link #activity}.
   */
  default boolean hasFirstInput() {
    return false;
  }

  /** Called each time a checkpoint ack is sent, including when it is sent again. */
  void ackSent(CheckpointComplete ack, long term);

  /** Called when an ack has been committed to the coordinators' log. */
  void ackConfirmed(CheckpointComplete ack, long term);

  /** Called when a coordinator has refused this agent permanently. The process must end. */
  void refusedForGood(Refused.Code code, String reason);

  /** Called when the session has exceeded a hard limit and cannot continue. */
  void broken(String what);

  /** Returns the attempts that this agent hosts now. */
  List<HostedAttempt> hosted();

  /**
   * Returns the number of an attempt's tasks on this agent, or 0 if the attempt has ended or is
   * unknown.
   */
  default int tasksHere(long jobId, long attempt) {
    return 0;
  }

  /** Returns the number of tasks whose attempt has ended but whose user code is still running. */
  default int stuckTasks() {
    return 0;
  }

  /** Returns what the code of jobs has done to this process. */
  default List<CodeWarning> codeWarnings() {
    return List.of();
  }

  /** Returns the other agents to which this agent cannot connect. */
  default List<FailedLink> failedLinks() {
    return List.of();
  }

  /** Returns whether the agent's disk is too full for tasks, or was so recently. */
  default boolean diskFull() {
    return false;
  }

  /** Returns how much memory the agent uses if that is nearly all, or else an empty string. */
  default String memoryShortage() {
    return "";
  }

  /** Returns the tasks that have received some but not all barriers of a checkpoint. */
  default List<AlignmentProgress> aligning() {
    return List.of();
  }

  /**
   * Returns the lines that jobs have logged since the last call. If the term differs from that of
   * the last call, there is a new leader. The method then returns all lines that the agent still
   * holds.
   */
  default List<JobLine> lines(long term) {
    return List.of();
  }

  /** Returns those snapshots on the agent's disk whose jobs are not running. */
  default List<KeptSnapshots> kept() {
    return List.of();
  }

  /** Returns the progress and health of the tasks. The list is empty for most heartbeats. */
  default List<TaskActivity> activity() {
    return List.of();
  }

  /**
   * Called when the leader asks this agent to load some jars and report the job graphs that they
   * define.
   */
  default void questions(List<PlanQuestion> questions) {}

  /** Returns the answers to {@link #questions} that are ready. */
  default List<PlanAnswer> answers() {
    return List.of();
  }

  /** Called with all taps that this agent is to serve, after each heartbeat. */
  default void taps(List<TapOrder> orders) {}

  /** Returns what the taps have sampled since the last call. */
  default List<TapSamples> samples() {
    return List.of();
  }

  /** Called when the leader asks this agent to look up keys in checkpoints. */
  default void keyQuestions(List<KeyQuestion> questions) {}

  /** Returns the answers to {@link #keyQuestions} that are ready and fit into one heartbeat. */
  default List<KeyAnswer> keyAnswers() {
    return List.of();
  }

  /** Called when the leader passes on questions of the clients of jobs. */
  default void clientQuestions(List<ClientQuestion> questions) {}

  /** Returns the answers to {@link #clientQuestions} that are ready and fit into one heartbeat. */
  default List<ClientAnswer> clientAnswers() {
    return List.of();
  }

  /** Returns whether a job's client waits for answers, so that heartbeats should be frequent. */
  default boolean hasClient() {
    return false;
  }

  /** Returns the jobs whose statistics the agent wants. */
  default List<Long> watchedJobs() {
    return List.of();
  }

  /** Passes on the leader's answer to {@link #watchedJobs}. */
  default void statistics(List<JobStatistics> all) {}

  /** Returns the progress of the running uploads. */
  List<UploadProgress> progress();

  /** Returns the results of the agent's own probes. Any thread may call this method. */
  default OwnProbes probes() {
    return OwnProbes.getDefaultInstance();
  }

  /** Names all agents whose links this agent is to probe. */
  default void probeLinks(List<ProbedPeer> peers) {}

  /** Passes on whether the agent may exit, and which coordinators it is to probe. */
  default void healthOrders(HeartbeatReply reply) {}

  /** Called when the leader has answered a heartbeat, and has sent the views of all hosted jobs. */
  default void answered() {}

  /** Returns the attempts whose sinks have no fencing and may still write. */
  default List<UnfencedAttempt> unfenced() {
    return List.of();
  }

  /** Returns whether {@link #unfenced} has changed. The start of an attempt may wait for that. */
  default boolean hasUnfencedNews() {
    return false;
  }
}
