package io.cairn.coordinator.leader;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.inspection.AgentReleases;
import io.cairn.coordinator.inspection.ClientQuestions;
import io.cairn.coordinator.inspection.KeyLookups;
import io.cairn.coordinator.inspection.Taps;
import io.cairn.coordinator.leader.agents.AgentKills;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.agents.CodeWarnings;
import io.cairn.coordinator.leader.agents.FailedLinks;
import io.cairn.coordinator.leader.agents.RefusedAgents;
import io.cairn.coordinator.leader.agents.StoreWarnings;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.leader.store.RefusedDeletions;
import io.cairn.coordinator.progress.CommitWaits;
import io.cairn.coordinator.progress.RecentPaces;
import io.cairn.coordinator.progress.ReportedProgress;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskPace;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the information from the agents' heartbeats that is not recorded in the Raft log, such as
 * barrier alignment and upload progress. The information exists only in the leader's memory. A new
 * leader receives it again from the next heartbeats.
 *
 * <p>This class is thread-safe. {@link #MAX_ROWS} bounds its size.
 */
public final class LiveProgress implements AgentTroubles {
  /**
   * The maximum number of tasks whose progress is stored. Each task takes about 100 bytes, so the
   * total is at most 6.5 MB.
   */
  public static final int MAX_ROWS = 1 << 16;

  private static final int MAX_TROUBLE_BYTES = 300;

  /** A task's progress in a checkpoint, from the newest heartbeat. */
  public sealed interface Progress permits Upload, Alignment {}

  /**
   * The task's snapshot is being uploaded.
   *
   * @param uploadedBytes the bytes uploaded so far
   * @param totalBytes the bytes to upload in total, or 0 if the agent does not know yet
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

    /** Creates the progress of an upload without an error. */
    public Upload(long uploadedBytes, long totalBytes) {
      this(uploadedBytes, totalBytes, "");
    }
  }

  /**
   * The task has received the barriers of some of its input channels, but not of all.
   *
   * @param blockedChannels the channels that are not read until all barriers have arrived
   * @param inputChannels the number of all input channels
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
  private final StoreWarnings storeWarnings = new StoreWarnings(System::nanoTime);
  private final FailedLinks links;
  private final RefusedAgents refusals = new RefusedAgents(System::nanoTime);
  private final AgentKills kills;
  private final CodeWarnings codeWarnings = new CodeWarnings();
  private final HealthBoard health = new HealthBoard();
  private final RefusedDeletions deletions = new RefusedDeletions(System::nanoTime);
  private final ReportedProgress tasks = new ReportedProgress(System::nanoTime);
  private final CommitWaits waits = new CommitWaits(System::nanoTime);
  private final JobPlans plans = new JobPlans(System::nanoTime);
  private final Taps taps = new Taps(System::nanoTime, System::currentTimeMillis);
  private final KeyLookups keys = new KeyLookups(System::nanoTime);
  private final ClientQuestions clients = new ClientQuestions();
  private final AgentReleases releases = new AgentReleases();
  private final CopyBoard copies = new CopyBoard();
  private final RecentPaces paces = new RecentPaces(System::nanoTime);

  private volatile Supplier<ReplicaInfo.@Nullable Trouble> store = () -> null;

  /** Creates an instance with the clock of this process. */
  public LiveProgress() {
    this(System::nanoTime);
  }

  /** Creates an instance that times links and kills by this clock, as the simulator needs it. */
  public LiveProgress(LongSupplier nanoClock) {
    links = new FailedLinks(nanoClock);
    kills = new AgentKills(nanoClock);
  }

  /** Sets the source of {@link #storeTrouble}, which must not block. */
  public void watchStore(Supplier<ReplicaInfo.@Nullable Trouble> probe) {
    store = probe;
  }

  @Override
  public String storeTrouble() {
    ReplicaInfo.Trouble trouble = store.get();
    return trouble == null ? "" : trouble.why();
  }

  /** Returns the standbys and moves, as the leader's loop has last published them. */
  public CopyBoard copies() {
    return copies;
  }

  /** Returns the failed connections between agents. */
  public FailedLinks links() {
    return links;
  }

  /** Returns the agents whose registration was refused. */
  public RefusedAgents refusals() {
    return refusals;
  }

  /** Returns the agents that have run out of memory or have crashed. */
  public AgentKills kills() {
    return kills;
  }

  @Override
  public List<AgentKills.Recent> killsIn(ClusterState state) {
    return kills.in(state);
  }

  @Override
  public Optional<AgentKill> unloggedKill(ClusterState state) {
    return kills.unlogged(state);
  }

  /** Returns what the code of jobs has done to the processes of agents. */
  public CodeWarnings codeWarnings() {
    return codeWarnings;
  }

  /** Returns the leader's decisions about health. */
  public HealthBoard health() {
    return health;
  }

  /** Returns the deletions that the blob store refuses. */
  public RefusedDeletions deletions() {
    return deletions;
  }

  /** Returns what the agents have noticed about their stores. */
  public StoreWarnings storeWarnings() {
    return storeWarnings;
  }

  /** Returns the rates and lags that tasks report. */
  public ReportedProgress tasks() {
    return tasks;
  }

  /** Returns how long the output of sinks waits for its commit. */
  public CommitWaits waits() {
    return waits;
  }

  @Override
  public long commitIntervalMillis(JobId job, long goalMillis) {
    return waits.intervalMillis(job, goalMillis);
  }

  /** Returns the users' unanswered requests to describe the job that a jar defines. */
  public JobPlans plans() {
    return plans;
  }

  /** Returns the releases of the agents. */
  public AgentReleases releases() {
    return releases;
  }

  /** Returns the users' taps on operators. */
  public Taps taps() {
    return taps;
  }

  /** Returns the users' unanswered key look-ups. */
  public KeyLookups keys() {
    return keys;
  }

  /** Returns the questions of jobs' clients that wait for an agent. */
  public ClientQuestions clients() {
    return clients;
  }

  /**
   * Returns the recent history of each job's progress. Unlike the other information here, it is not
   * cleared when the leader changes.
   */
  public RecentPaces paces() {
    return paces;
  }

  /** Returns the lines that agents have logged about jobs. */
  public JobLog log() {
    return log;
  }

  /** Stores a task's progress, unless the size limit is reached. */
  public void put(JobId job, CheckpointId checkpoint, int task, Progress progress) {
    Row row = new Row(job, checkpoint, task);
    if (rows.size() < MAX_ROWS || rows.containsKey(row)) {
      rows.put(row, progress);
    }
  }

  /**
   * Returns the bytes that the task has uploaded so far for this checkpoint, or 0 if it has
   * reported none.
   */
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
  public SortedMap<Integer, TaskPace> tasksOf(JobId job) {
    return tasks.of(job);
  }

  @Override
  public Map<Integer, TaskCounters> stuckIn(JobId job) {
    return tasks.stuckIn(job);
  }

  /**
   * Returns the task's barrier alignment, or an empty result if the task has not reported that it
   * is waiting for barriers.
   */
  public Optional<Alignment> alignment(JobId job, CheckpointId checkpoint, int task) {
    Progress last = rows.get(new Row(job, checkpoint, task));
    return last instanceof Alignment alignment ? Optional.of(alignment) : Optional.empty();
  }

  /** Forgets every checkpoint that does not match the predicate. */
  public void retain(BiPredicate<JobId, CheckpointId> running) {
    rows.keySet().removeIf(row -> !running.test(row.job(), row.checkpoint()));
  }

  /**
   * Forgets everything that heartbeats have reported. It is called when this coordinator gains or
   * loses the leadership.
   */
  public void clear() {
    rows.clear();
    log.clear();
    links.clear();
    refusals.clear();
    kills.clear();
    codeWarnings.clear();
    tasks.clear();
    waits.retain(job -> false);
    taps.clear();
    keys.clear();
    clients.clear();
  }
}
