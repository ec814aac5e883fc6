package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.state.AgentState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.Text;
import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.progress.ReportedProgress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * How far tasks are that have not acknowledged, as the agents' heartbeats say: which wait for
 * barriers, and how many bytes the uploads in progress have moved. The leader's memory, for people
 * to look at. A new leader learns it again from the next heartbeats.
 *
 * <p>Thread-safe; bounded by {@link #MAX_ROWS}.
 */
public final class LiveProgress implements AgentTroubles {
  /** 65,536 rows of about 100 bytes: 6.5 MB. Tasks beyond that show nothing live. */
  public static final int MAX_ROWS = 1 << 16;

  private static final int MAX_TROUBLE_BYTES = 300;

  /** What a heartbeat says of a task; the last word counts. */
  public sealed interface Progress permits Upload, Alignment {}

  /**
   * Its snapshot is being uploaded.
   *
   * @param uploadedBytes moved so far
   * @param totalBytes to move in all, 0 when the agent does not know yet
   * @param trouble why the last try failed; empty if it did not
   */
  public record Upload(
      @Field(4) long uploadedBytes, @Field(5) long totalBytes, @Field(6) String trouble)
      implements Progress {
    /** Checks the ranges. */
    public Upload {
      if (uploadedBytes < 0 || totalBytes < 0) {
        throw new IllegalArgumentException(
            "negative progress: " + uploadedBytes + " of " + totalBytes);
      }
      trouble = Text.cut(trouble, MAX_TROUBLE_BYTES);
    }

    /** One that gets on. */
    public Upload(long uploadedBytes, long totalBytes) {
      this(uploadedBytes, totalBytes, "");
    }
  }

  /**
   * It has the barriers of some of its input channels, and not of all.
   *
   * @param blockedChannels not read until all barriers have come
   * @param inputChannels that the task has
   * @param awaitedTask the sender of the first channel whose barrier is missing
   */
  public record Alignment(
      @Field(4) int blockedChannels, @Field(5) int inputChannels, @Field(6) int awaitedTask)
      implements Progress {
    /** Checks the ranges. */
    public Alignment {
      if (blockedChannels < 0 || inputChannels < blockedChannels || awaitedTask < 0) {
        throw new IllegalArgumentException(
            blockedChannels + " of " + inputChannels + " channels, awaiting task " + awaitedTask);
      }
    }
  }

  private record Row(JobId job, CheckpointId checkpoint, int task) {}

  private final Map<Row, Progress> rows = new ConcurrentHashMap<>();
  private final JobLog log = new JobLog();
  private final FailedLinks links = new FailedLinks(System::nanoTime);
  private final RefusedAgents refusals = new RefusedAgents(System::nanoTime);
  private final ReportedProgress movement = new ReportedProgress(System::nanoTime);
  private final JobPlans plans = new JobPlans(System::nanoTime);
  private final RecentPaces paces = new RecentPaces(System::nanoTime);

  /** Which agents cannot connect to which. */
  public FailedLinks links() {
    return links;
  }

  /** Which agents may not register. */
  public RefusedAgents refusals() {
    return refusals;
  }

  /** How fast tasks are. */
  public ReportedProgress movement() {
    return movement;
  }

  /** What people want to know of jars. */
  public JobPlans plans() {
    return plans;
  }

  /** How jobs got on lately; kept over changes of leadership. */
  public RecentPaces paces() {
    return paces;
  }

  /** What agents have logged about jobs. */
  public JobLog log() {
    return log;
  }

  /** Remembers what an agent said, unless the bound is reached. */
  public void put(JobId job, CheckpointId checkpoint, int task, Progress progress) {
    Row row = new Row(job, checkpoint, task);
    if (rows.size() < MAX_ROWS || rows.containsKey(row)) {
      rows.put(row, progress);
    }
  }

  /** Bytes that this task has uploaded so far for this checkpoint, 0 when nothing was heard. */
  public long uploaded(JobId job, CheckpointId checkpoint, int task) {
    Progress last = rows.get(new Row(job, checkpoint, task));
    return last instanceof Upload upload ? upload.uploadedBytes() : 0;
  }

  @Override
  public String trouble(JobId job, CheckpointId checkpoint, int task) {
    Progress last = rows.get(new Row(job, checkpoint, task));
    return last instanceof Upload upload ? upload.trouble() : "";
  }

  @Override
  public Set<AgentId> unreachable(AgentState from, ClusterState state) {
    return links.of(from, state).keySet();
  }

  /** The barriers that this task waits for; empty when it was not heard to wait. */
  public Optional<Alignment> alignment(JobId job, CheckpointId checkpoint, int task) {
    Progress last = rows.get(new Row(job, checkpoint, task));
    return last instanceof Alignment alignment ? Optional.of(alignment) : Optional.empty();
  }

  /** Forgets every checkpoint that the predicate does not name. */
  public void retain(BiPredicate<JobId, CheckpointId> running) {
    rows.keySet().removeIf(row -> !running.test(row.job(), row.checkpoint()));
  }

  /** Forgets everything: leadership begins or ends. */
  public void clear() {
    rows.clear();
    log.clear();
    links.clear();
    refusals.clear();
    movement.clear();
  }
}
