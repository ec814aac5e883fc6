package io.cairn.chaos.check;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.agent.Directories;
import io.cairn.cli.offline.StoredCheckpoint;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.localcluster.JobHandle;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.CorruptSnapshotException;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.SnapshotVerifier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Reads every completed checkpoint back from the blob store while faults are being injected.
 *
 * <p>The reader verifies all checksums in the checkpoint's files. If a job has an {@link Audit},
 * the reader also restores each task's files as an agent would, and passes them to the audit. A
 * checkpoint may be subsumed by a newer one and deleted before it can be read. Such a checkpoint is
 * counted in the report, but is not a violation.
 *
 * <p>Any thread may call {@link #watch} and {@link #forgetJobs}. Only one thread at a time may call
 * the other methods.
 */
public final class CheckpointReader {
  /** Checks the contents of a restored checkpoint. */
  @FunctionalInterface
  public interface Audit {
    /**
     * Returns what is wrong with the checkpoint, or empty if it is correct.
     *
     * @param restored each task's directory by the task's name, such as {@code give/1}
     */
    Optional<String> problem(Map<String, Path> restored) throws IOException;
  }

  private static final Set<String> RETAINED = Set.of("COMPLETED");

  private final Path scratch;
  private final Set<String> damagedFiles;
  private final Map<Long, Audit> audits = new HashMap<>();
  private final Map<Long, JobHandle> jobs = new ConcurrentSkipListMap<>();
  private final Set<String> done = new HashSet<>();
  private final Set<String> seen = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private long verified;
  private long restored;

  /**
   * Creates a reader that restores checkpoints below {@code scratch}.
   *
   * @param damagedFiles the names of the files that faults have deleted or damaged; the set grows
   *     during the run
   */
  public CheckpointReader(Path scratch, Set<String> damagedFiles) {
    this.scratch = scratch;
    this.damagedFiles = damagedFiles;
  }

  /** Makes the reader restore this job's checkpoints and pass them to the audit. */
  public synchronized void watch(JobHandle job, Audit audit) {
    audits.put(job.id(), audit);
  }

  /**
   * Reads the completed checkpoints that have not been read yet. If the store or the cluster is
   * unreachable, the rest is left for the next call.
   *
   * @param now the current jobs; the reader also remembers the jobs from earlier calls
   */
  public void look(List<JobHandle> now, String root, Map<String, String> hadoop) {
    now.forEach(job -> jobs.put(job.id(), job));
    try (BlobStore store = BlobStores.open(URI.create(root), hadoop)) {
      for (JobHandle job : List.copyOf(jobs.values())) {
        for (long checkpoint : unread(job)) {
          read(store, job, checkpoint);
        }
      }
    } catch (IOException | RuntimeException | InterruptedException unreachable) {
      // A fault has hit the store or the cluster. The next call continues from here.
      if (unreachable instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private List<Long> unread(JobHandle job) throws InterruptedException {
    List<Long> unread = new ArrayList<>();
    for (CheckpointInfo row : job.checkpoints()) {
      long id = row.id();
      boolean completed = row.reason().isEmpty();
      if (RETAINED.contains(row.state())) {
        if (!done.contains(job.id() + "/" + id)) {
          unread.add(id);
        }
        seen.add(job.id() + "/" + id);
      } else if (completed && row.state().equals("SUBSUMED")) {
        seen.add(job.id() + "/" + id);
      }
    }
    return unread;
  }

  private void read(BlobStore store, JobHandle job, long checkpoint)
      throws IOException, InterruptedException {
    String jobRoot = "jobs/" + job.id();
    String directory = jobRoot + "/checkpoints/" + checkpoint;
    Optional<String> problem;
    try {
      StoreReader reader = new StoreReader(store);
      if (reader.status(directory) != StoreReader.Status.COMPLETED && retained(job, checkpoint)) {
        return; // The checkpoint is COMPLETED, but no leader has published its metadata yet.
      }
      StoredCheckpoint stored = StoredCheckpoint.read(reader, jobRoot, directory);
      verify(store, stored);
      problem = audit(store, job, stored);
    } catch (CorruptSnapshotException e) {
      problem = Optional.of(String.valueOf(e.getMessage()));
    }
    if (problem.isPresent()) {
      if (!retained(job, checkpoint)) {
        return; // The checkpoint was subsumed and deleted while it was being read.
      }
      if (damagedFiles.stream().anyMatch(problem.get()::contains)) {
        // A fault damaged a file of this checkpoint on purpose, so this is not a violation yet. The
        // checkpoint stays unread. Before the run ends, it must be replaced by a later checkpoint
        // that does not need the damaged file.
        return;
      }
      violations.add("checkpoint %d of %s: %s".formatted(checkpoint, job.name(), problem.get()));
    }
    verified++;
    done.add(job.id() + "/" + checkpoint);
  }

  private static boolean retained(JobHandle job, long checkpoint) throws InterruptedException {
    return job.checkpoint(checkpoint).state().equals("COMPLETED");
  }

  /** Reads all blocks of a checkpoint or a savepoint, and throws if one is damaged. */
  public static void verify(BlobStore store, StoredCheckpoint stored) throws IOException {
    SnapshotVerifier verifier = new SnapshotVerifier(store, SnapshotVerifier.Depth.BLOCKS);
    for (StoredCheckpoint.Task task : stored.tasks()) {
      verifier.verify(stored.jobRoot(), task.name(), task.snapshot());
    }
    List<CorruptSnapshotException> rest = verifier.verifyRest();
    if (!rest.isEmpty()) {
      throw rest.get(0);
    }
  }

  private Optional<String> audit(BlobStore store, JobHandle job, StoredCheckpoint stored)
      throws IOException {
    Audit audit;
    synchronized (this) {
      audit = audits.get(job.id());
    }
    if (audit == null) {
      return Optional.empty();
    }
    Path directory = Files.createTempDirectory(scratch, "restored");
    try {
      Map<String, Path> tasks = new TreeMap<>();
      for (StoredCheckpoint.Task task : stored.tasks()) {
        Path target = directory.resolve(task.name().replace('/', '-'));
        new SnapshotRestore(store)
            .restore(
                new RestoreRequest(stored.jobRoot(), task.name(), task.snapshot(), target, null));
        tasks.put(task.name(), target);
      }
      restored++;
      return audit.problem(tasks);
    } finally {
      Directories.delete(directory);
    }
  }

  /**
   * Returns the verdict. A checkpoint that is still retained but was never readable is a violation.
   *
   * @param unread the names of the retained checkpoints that could never be read
   */
  public Verdict verdict(List<String> unread) {
    List<String> all = new ArrayList<>(violations);
    unread.forEach(each -> all.add("checkpoint " + each + " is retained and cannot be read"));
    return Verdict.of("every completed checkpoint restores", verified, all)
        .with(
            "%d read block by block, %d of them restored and audited, %d deleted before reading"
                .formatted(verified, restored, Math.max(0, seen.size() - verified)));
  }

  /** Forgets the jobs of a lost cluster. */
  public void forgetJobs() {
    jobs.clear();
  }

  /** Returns every job that has been passed to {@link #look}. */
  public List<JobHandle> jobs() {
    return List.copyOf(jobs.values());
  }

  /** Returns the names of the retained checkpoints that have not been read. */
  public List<String> unread() throws InterruptedException {
    List<String> names = new ArrayList<>();
    for (JobHandle job : jobs.values()) {
      unread(job).forEach(id -> names.add(id + " of " + job.name()));
    }
    return names;
  }
}
