package io.cairn.coordinator.session;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.plan.NewestSnapshots;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.protocol.channel.FramedConnection;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.FollowedSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells one agent which snapshots it is to copy, as the {@link CopyBoard} says. An agent that
 * copies a job's snapshots is said to <em>follow</em> the job. Each message is about one job. A new
 * message is sent whenever a checkpoint completes or the set of tasks to copy changes.
 *
 * <p>Nothing is sent while the connection is not writable. When it becomes writable again, only the
 * newest message is sent. Only the single thread that runs all sessions may use this class.
 */
final class FollowPush {
  private final FramedConnection<CoordinatorMessage> connection;
  private final Term term;
  private final AgentId agent;
  private final CopyBoard board;
  private final Map<JobId, Sent> sent = new HashMap<>();
  private final Set<JobId> postponed = new HashSet<>();

  /** The jobs of which the agent has copies, according to its last heartbeat. */
  private Set<JobId> reported = Set.of();

  /**
   * Everything that a message depends on.
   *
   * @param code the jars to fetch, or null if the agent is not to follow
   */
  private record Sent(
      boolean ended, CheckpointId checkpoint, Set<TaskKey> tasks, @Nullable Code code) {}

  /** The jars of a job. If {@code upgrade} is not 0, they are those of the job's next version. */
  private record Code(long upgrade, String jarSha256, List<Library> libraries) {
    static Code of(JobState job) {
      Upgrade upgrade = job.versions().pending();
      JobSpec spec = upgrade == null ? job.spec() : upgrade.request().spec();
      return new Code(upgrade == null ? 0 : upgrade.id(), spec.jarSha256(), spec.libraries());
    }
  }

  FollowPush(
      FramedConnection<CoordinatorMessage> connection, Term term, AgentId agent, CopyBoard board) {
    this.connection = connection;
    this.term = term;
    this.agent = agent;
    this.board = board;
  }

  /**
   * Records the jobs of which the agent has copies. The agent gets a message about each of these
   * jobs, even if the message only says that the copies may be deleted.
   */
  void has(Set<JobId> jobs, ClusterState state) {
    reported = jobs;
    sent.entrySet().removeIf(job -> job.getValue().code() == null && !jobs.contains(job.getKey()));
    for (JobId job : jobs) {
      if (!sent.containsKey(job)) {
        sync(job, state);
      }
    }
  }

  /** Sends the messages of all jobs that have changed. */
  void syncAll(ClusterState state) {
    Set<JobId> jobs = new TreeSet<>(board.jobs());
    jobs.addAll(sent.keySet());
    jobs.addAll(reported);
    jobs.forEach(job -> sync(job, state));
  }

  /** Sends the message of a job, if it has changed. */
  void sync(JobId id, ClusterState state) {
    JobCopies copies = board.of(id).orElse(null);
    if (copies == null || state.members().format() < SinceLevel.STANDBY_COPIES) {
      return;
    }
    JobState job = state.job(id);
    boolean ended = job == null || job.status().isEnded();
    Set<TaskKey> tasks = ended ? Set.of() : copies.copiers().getOrDefault(agent, Set.of());
    Code code = job == null || ended || !copies.copiers().containsKey(agent) ? null : Code.of(job);
    if (code == null && !sent.containsKey(id) && !reported.contains(id)) {
      return;
    }
    if (!connection.isWritable()) {
      postponed.add(id);
      return;
    }
    CheckpointId newest =
        job == null || tasks.isEmpty() ? CheckpointId.NONE : job.newestCompleted();
    Sent now = new Sent(ended, newest, tasks, code);
    Sent before = sent.put(id, now);
    if (!now.equals(before)) {
      Follow.Builder follow =
          Follow.newBuilder().setTerm(term.value()).setJobId(id.value()).setEnded(ended);
      if (job != null && code != null) {
        addSnapshots(follow, job, tasks);
        follow.setJarSha256(code.jarSha256()).setUpgrade(code.upgrade());
        if (before == null || !code.equals(before.code())) {
          follow.addAllLibraries(LibraryHints.toWire(code.libraries()));
        }
      }
      connection.send(CoordinatorMessage.newBuilder().setFollow(follow).build());
    }
  }

  /** Sends the postponed messages, because the connection is writable again. */
  void resume(ClusterState state) {
    for (JobId job : new TreeSet<>(postponed)) {
      postponed.remove(job);
      sync(job, state);
    }
  }

  private static void addSnapshots(Follow.Builder follow, JobState job, Set<TaskKey> tasks) {

    NewestSnapshots snapshots = new NewestSnapshots(job);
    CheckpointState checkpoint = snapshots.checkpoint();
    if (checkpoint == null) {
      return;
    }
    follow
        .setCheckpointId(checkpoint.id().value())
        .setRoot(
            checkpoint.savepoint() == null
                ? StorePaths.job(job.id())
                : StorePaths.checkpoint(job.id(), checkpoint));
    for (TaskKey task : tasks) {
      SnapshotHandle handle = snapshots.toCopy(task);
      if (handle != null) {
        var whole = RecordCodec.encode(handle, io.cairn.protocol.v1.SnapshotHandle.parser());
        follow.addSnapshots(
            FollowedSnapshot.newBuilder()
                .setTask(RecordCodec.encode(task, io.cairn.protocol.v1.TaskKey.parser()))
                .setHandle(whole.toBuilder().clearSegments().addSegments(whole.getSegment())));
      }
    }
  }
}
