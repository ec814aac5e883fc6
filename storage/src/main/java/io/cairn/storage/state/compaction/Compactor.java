package io.cairn.storage.state.compaction;

import io.cairn.api.KeyGroupRange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the compactions of a large database, so that none of them holds up a checkpoint.
 *
 * <p>A compaction replaces its input files all at once when it ends. The next checkpoint would have
 * to upload its whole output, which can be the whole state. Two measures spread that upload over
 * many checkpoints:
 *
 * <ul>
 *   <li>Each snapshot also holds the output files that running compactions have completed so far.
 *       These files are <i>uploaded ahead</i>. When the compaction ends, the next snapshot finds
 *       them in its base.
 *   <li>Compactions are <i>paced</i>. When they have written their {@link CompactionBudget} since
 *       the last snapshot, the {@link CompactionThrottle} slows them down until the next one.
 * </ul>
 *
 * <p>RocksDB's automatic compactions cannot be paced like that. They share a few threads with all
 * other tasks, and may write a single file of any size. This class therefore chooses compactions
 * with {@link CompactionPicker}, and runs each on a thread of its own. It also removes the rows
 * that a rescale has left behind, with {@link FamilyClip}, and purges {@link DeletedRows}.
 *
 * <p>A control thread starts the compactions and sets their rate. This object's lock guards all
 * fields that are not final. The task's thread calls the methods, unless noted otherwise.
 */
public final class Compactor {

  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /**
   * The size from which a database is large, in output files. That is 128 MiB by default. A smaller
   * database is left to RocksDB, because a checkpoint can upload all of it in a few seconds.
   */
  private static final int LARGE_FILES = 8;

  /** The most compactions of one column family at a time: a drain and three nested merges. */
  private static final int MAX_PER_FAMILY = 4;

  /** The most compactions of the database at a time, apart from one for each column family. */
  private static final int MAX_RUNNING = 8;

  private static final Duration BUSY_POLL = Duration.ofMillis(20);
  private static final Duration IDLE_POLL = Duration.ofSeconds(1);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /**
   * The longest wait for the first snapshot of a restored state. Until that snapshot, no compaction
   * begins, because it would slow down the restart and enlarge the checkpoint that resumes output.
   */
  public static final Duration FIRST_SNAPSHOT_WAIT = Duration.ofSeconds(3);

  /** The directory is measured at most this often for each output file's size that is read. */
  private static final int MEASUREMENTS_PER_FILE = 16;

  private static final String VERSION = "rocksdb.current-super-version-number";
  private static final String FROZEN = "rocksdb.num-immutable-mem-table";

  private final RocksDB db;
  private final Path directory;
  private final KeyGroupRange range;
  private final long fileBytes;
  private final CompactionThrottle throttle;
  private final CompactionOutput output;
  private final Thread control = new Thread(this::control, "state-compactor");
  private final AtomicBoolean flushAnnounced = new AtomicBoolean();
  private final AtomicBoolean cutting = new AtomicBoolean();

  private final Map<String, ColumnFamilyHandle> families = new TreeMap<>();
  private final Set<String> unclipped = new HashSet<>();
  private final Map<String, Purpose> purges = new HashMap<>();
  private final List<Job> running = new ArrayList<>();
  private List<List<Level>> levels = List.of();
  private long version = -1;
  private long snapshotNanos = System.nanoTime();
  private long retryNanos = System.nanoTime();

  /** The result of the last measurement of the directory, and the bytes read until then. */
  private long writtenBytes;

  private long readBytes;

  /**
   * Whether the task's thread is waiting for compactions to end, so that they must not be paced.
   */
  private boolean awaited;

  private boolean awaitsFirstSnapshot;
  private boolean closed;

  /** Any thread may read this field without the lock. */
  private volatile Load load = new Load(0, 0);

  private enum Purpose {
    ORDINARY,
    CLIP,
    /** The first step of a purge, which empties level 0 because a long merge must not read it. */
    DRAIN_FOR_PURGE,
    PURGE
  }

  /** The work of one thread. A job without a compaction clips its column family. */
  private record Job(
      String family, Purpose purpose, Optional<Compaction> compaction, long inputBytes) {

    static Job of(String family, Purpose purpose, Compaction compaction, List<SstFile> files) {
      Set<String> inputs = Set.copyOf(compaction.inputs());
      long bytes =
          files.stream()
              .filter(file -> inputs.contains(file.name()))
              .mapToLong(SstFile::bytes)
              .sum();
      return new Job(family, purpose, Optional.of(compaction), bytes);
    }
  }

  /** The number of running compactions, and the size of the files that they replace. */
  public record Load(int compactions, long inputBytes) {}

  public Compactor(
      RocksDB db, Path directory, CompactionSettings settings, CompactionThrottle throttle) {
    this.db = db;
    this.directory = directory;
    this.range = settings.range();
    this.fileBytes = settings.fileBytes();
    this.throttle = throttle;
    this.output = new CompactionOutput(directory, SstFile.live(db));
    this.readBytes = throttle.readBytes();
  }

  /** Returns whether a database with files of this total size needs a compactor. */
  public static boolean isNeeded(long databaseBytes, CompactionSettings settings) {
    return settings.isPaced() && databaseBytes >= LARGE_FILES * settings.fileBytes();
  }

  /**
   * Starts the control thread.
   *
   * @param restored whether the database has just been opened with its present files
   */
  public synchronized void start(boolean restored) {
    awaitsFirstSnapshot = restored;
    control.setDaemon(true);
    control.start();
  }

  /** Begins to compact a column family whose {@link RunLimits} are paced. */
  public synchronized void add(ColumnFamilyHandle family) throws RocksDBException {
    String name = new String(family.getName(), StandardCharsets.UTF_8);
    families.put(name, family);
    if (!Arrays.equals(family.getName(), RocksDB.DEFAULT_COLUMN_FAMILY)) {
      unclipped.add(name); // The keys of the default family do not begin with a key group.
    }
    version = -1;
  }

  /**
   * Waits until a dropped column family is no longer used, so that its handle can be closed. Its
   * compactions end at their next row.
   */
  public synchronized void remove(String name) {
    families.remove(name);
    unclipped.remove(name);
    purges.remove(name);
    awaitJobs(job -> job.family().equals(name));
  }

  /** Purges a column family, unless one of its compactions is running. */
  public synchronized void purge(ColumnFamilyHandle family) throws RocksDBException {
    purges.put(new String(family.getName(), StandardCharsets.UTF_8), Purpose.DRAIN_FOR_PURGE);
    version = -1;
  }

  /** Returns the current load. This method does not block. */
  public Load load() {
    return load;
  }

  /** Tells the control thread that a flush is about to begin. This method does not block. */
  public void flushing() {
    flushAnnounced.set(true);
    LockSupport.unpark(control);
  }

  /**
   * Tells that a snapshot begins. The task must not be reading, and the previous snapshot must have
   * ended. The reads that other threads have begun must end before the snapshot's collection does.
   */
  public synchronized void barrier() {
    output.barrier();
    cutting.set(true);
  }

  /** Tells that the snapshot's collection has ended in any way. Any thread may call this method. */
  public void cutEnded() {
    cutting.set(false);
    LockSupport.unpark(control);
  }

  /**
   * Adds the files that are uploaded ahead to a snapshot, and renews the budget. The thread that
   * finishes the snapshot calls this method.
   *
   * @param linked the names of the snapshot's live files
   * @return the names of the added files
   */
  public synchronized Set<String> linkAhead(Path target, Set<String> linked) throws IOException {
    output.observe(SstFile.live(db));
    Set<String> added = output.linkInto(target, linked, fileBytes);
    awaitsFirstSnapshot = false;
    snapshotNanos = System.nanoTime();
    writtenBytes = 0;
    readBytes = throttle.readBytes();
    return added;
  }

  /** Aborts the running compactions and waits for them. The database can only be closed then. */
  public synchronized void close() {
    closed = true;
    LockSupport.unpark(control);
    throttle.lift();
    db.cancelAllBackgroundWork(false);
    awaitJobs(job -> true);
  }

  /** Waits for jobs that have been aborted. An interrupt does not end the short wait. */
  private void awaitJobs(Predicate<Job> aborted) {
    awaited = true;
    throttle.lift();
    boolean interrupted = false;
    while (running.stream().anyMatch(aborted)) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    awaited = false;
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void control() {
    for (Optional<Duration> pause = step(); pause.isPresent(); pause = step()) {
      LockSupport.parkNanos(pause.get().toNanos());
    }
  }

  /** Returns the pause until the next step, or empty if the database is closed. */
  private synchronized Optional<Duration> step() {
    if (closed) {
      return Optional.empty();
    }
    try {
      boolean flushing =
          flushAnnounced.getAndSet(false) || db.getAggregatedLongProperty(FROZEN) > 0;
      List<Job> due = dueJobs();
      pace(flushing, due);
      due.forEach(this::begin);
      if (!cutting.get()) {
        output.deleteUnused();
      }
      return Optional.of(flushing || !running.isEmpty() ? BUSY_POLL : IDLE_POLL);
    } catch (IOException | RocksDBException | RuntimeException e) {
      LOG.warn("compactions in {} are not paced for now: {}", directory, e.toString());
      throttle.lift();
      version = -1;
      return Optional.of(PAUSE_AFTER_FAILURE);
    }
  }

  /** Returns the jobs to begin, if the live files or the running jobs have changed. */
  private List<Job> dueJobs() throws RocksDBException {
    long now = db.getAggregatedLongProperty(VERSION);
    if (now == version) {
      return List.of();
    }
    List<SstFile> live = SstFile.live(db);
    output.observe(live);
    Map<String, List<SstFile>> byFamily =
        live.stream().collect(Collectors.groupingBy(SstFile::family));
    Set<String> busy = new HashSet<>();
    running.forEach(job -> job.compaction().ifPresent(one -> busy.addAll(one.inputs())));
    levels = byFamily.values().stream().map(files -> Level.of(files, busy)).toList();
    // A compaction that RocksDB has started must end first. Pacing it would block a shared thread.
    boolean automatic = running.isEmpty() && live.stream().anyMatch(SstFile::compacting);
    boolean starting =
        awaitsFirstSnapshot && System.nanoTime() - snapshotNanos < FIRST_SNAPSHOT_WAIT.toNanos();
    if (automatic || starting || System.nanoTime() - retryNanos < 0) {
      return List.of();
    }
    version = now;
    List<Job> due = new ArrayList<>();
    for (String family : families.keySet()) {
      pick(family, byFamily.getOrDefault(family, List.of()), busy, due);
    }
    return due;
  }

  private void pick(String family, List<SstFile> files, Set<String> busy, List<Job> due) {
    List<Job> own = running.stream().filter(job -> job.family().equals(family)).toList();
    Purpose purge = purges.remove(family);
    if (unclipped.remove(family) && FamilyClip.hasLeftovers(files, range)) {
      due.add(new Job(family, Purpose.CLIP, Optional.empty(), FamilyClip.edgeBytes(files, range)));
      return;
    }
    if (purge != null && own.isEmpty()) {
      List<Level> idle = Level.of(files, busy);
      Optional<Compaction> drain =
          purge == Purpose.PURGE ? Optional.empty() : CompactionPicker.drainNow(idle, fileBytes);
      Optional<Compaction> next = drain.or(() -> CompactionPicker.mergeAllNow(idle, fileBytes));
      if (next.isPresent()) {
        due.add(Job.of(family, drain.isPresent() ? purge : Purpose.PURGE, next.get(), files));
        return;
      }
    }
    if (own.stream().anyMatch(job -> job.compaction().isEmpty())) {
      return;
    }
    for (int count = own.size(); count < MAX_PER_FAMILY; count++) {
      Optional<Compaction> next = CompactionPicker.pick(Level.of(files, busy), fileBytes);
      if (next.isEmpty() || (count > 0 && running.size() + due.size() >= MAX_RUNNING)) {
        return;
      }
      busy.addAll(next.get().inputs());
      due.add(Job.of(family, Purpose.ORDINARY, next.get(), files));
    }
  }

  private void pace(boolean flushing, List<Job> due) throws IOException {
    List<Job> jobs = new ArrayList<>(running);
    jobs.addAll(due);
    if (jobs.isEmpty() || awaited) {
      throttle.lift();
      return;
    }
    Duration elapsed = Duration.ofNanos(System.nanoTime() - snapshotNanos);
    boolean cleaning = jobs.stream().anyMatch(job -> job.purpose() != Purpose.ORDINARY);
    long flushed = output.flushedBytes(cutting.get());
    long budget =
        new CompactionBudget(fileBytes).bytes(levels, jobs.size(), flushed, elapsed, cleaning);
    // The files that the last snapshot left out go into the next one too. They may take only half
    // of the budget beyond its first two files, because otherwise they might never be completed.
    budget -= Math.min(Math.max(0, budget / 2 - fileBytes), output.unfinishedBytes());
    // A compaction writes no more than it reads, so the directory need not be measured each time.
    long read = throttle.readBytes() - readBytes;
    if (read > Math.max(fileBytes / MEASUREMENTS_PER_FILE, (budget - writtenBytes) / 2)) {
      readBytes += read;
      writtenBytes = output.writtenBytes();
      read = 0;
    }
    throttle.limit(budget - writtenBytes - read, flushing);
  }

  private void begin(Job job) {
    ColumnFamilyHandle family = Objects.requireNonNull(families.get(job.family()));
    Thread thread = new Thread(() -> run(job, family), "state-compaction");
    thread.setDaemon(true);
    thread.start();
    running.add(job);
    measureLoad();
  }

  private void measureLoad() {
    load = new Load(running.size(), running.stream().mapToLong(Job::inputBytes).sum());
  }

  private void run(Job job, ColumnFamilyHandle family) {
    Optional<Exception> failure = Optional.empty();
    try {
      if (job.compaction().isPresent()) {
        var unused = job.compaction().get().run(db, family);
      } else {
        long size = SstFile.live(db, job.family()).stream().mapToLong(SstFile::bytes).sum();
        long outputBytes = CompactionPicker.outputBytes(size, fileBytes);
        new FamilyClip(db, job.family(), family, outputBytes).clip(range);
      }
    } catch (RocksDBException | RuntimeException e) {
      failure = Optional.of(e);
    } finally {
      ended(job, failure);
    }
  }

  /**
   * Takes note that a job has ended. After an I/O error or a damaged file, RocksDB also refuses the
   * task's writes, as it does when one of its own compactions fails.
   */
  private synchronized void ended(Job job, Optional<Exception> failure) {
    running.remove(job);
    measureLoad();
    version = -1;
    if (failure.isEmpty() && job.purpose() == Purpose.DRAIN_FOR_PURGE) {
      purges.put(job.family(), Purpose.PURGE);
    }
    if (failure.isPresent() && !closed && families.containsKey(job.family())) {
      LOG.warn(
          "a compaction of state {} in {} has failed: {}",
          job.family(),
          directory,
          failure.get().toString());
      retryNanos = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
    }
    notifyAll();
    LockSupport.unpark(control);
  }
}
