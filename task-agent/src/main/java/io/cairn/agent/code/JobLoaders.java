package io.cairn.agent.code;

import io.cairn.agent.Thrown;
import io.cairn.agent.runtime.ReleaseHooks;
import io.cairn.protocol.v1.CheckpointPolicy;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.Library;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the class loaders of the jobs on this agent. This class is thread-safe, and all
 * methods may block.
 *
 * <p>A library is a jar that a job needs besides its own jar. A job without libraries gets a new
 * loader for each deployment. A job with libraries keeps its loader when it restarts, because
 * loading and compiling the thousands of classes of a large framework again would take seconds.
 * Also, the JVM lets only one loader have a native library, and each new loader would start the
 * threads in static fields again. The static fields of the job's classes therefore survive a
 * restart. A loader is never shared between jobs. A loader is <em>retired</em>, so that the next
 * deployment gets a new one:
 *
 * <ul>
 *   <li>when the job is deployed with other code or other arguments;
 *   <li>when the job has ended, or has had no task here for {@link #IDLE} and for longer than a
 *       restart can take;
 *   <li>when the initialization of a class has failed, which the JVM never tries again;
 *   <li>when one of its jars has been deleted from the disk;
 *   <li>when a task has not ended within its cancellation timeout.
 * </ul>
 *
 * <p>A retired loader is closed as soon as no task uses it.
 */
public final class JobLoaders implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(JobLoaders.class);

  /**
   * How long an unused loader is kept. This exceeds the longest usual restart delay, which is 32 s.
   */
  public static final Duration IDLE = Duration.ofMinutes(2);

  /** A long restart delay keeps an unused loader for at most this time. */
  private static final Duration LONGEST_IDLE = Duration.ofHours(2);

  /** The number of doublings in a policy that names none. */
  private static final int USUAL_DOUBLINGS = 5;

  private final JobJars jars;
  private final LongSupplier nanoClock;

  /** Whether a job has failed because another loader has its native library. */
  private final AtomicBoolean libraryIsTaken = new AtomicBoolean();

  /** The loaders that are not retired, by job id. */
  private final Map<Long, Entry> reusable = new HashMap<>();

  /** The loaders for the versions to which jobs are being upgraded, by job id. */
  private final Map<Long, PreparedLoader> prepared = new ConcurrentHashMap<>();

  /** One class loader. The lock of the enclosing object guards the mutable fields. */
  public final class Entry {
    private final JobClassLoader loader;
    private final JobJars.Pinned files;
    private final JobSpec code;
    private final Runnable release;
    private int users = 1;
    private final long keptNanos;
    private long idleSinceNanos;

    private Entry(
        JobClassLoader loader, JobJars.Pinned files, JobSpec code, CheckpointPolicy policy) {
      this.keptNanos = keptNanos(policy);
      this.code = code;
      this.loader = loader;
      this.files = files;
      this.release = ReleaseHooks.retain(loader);
    }

    JobClassLoader loader() {
      return loader;
    }

    /**
     * Retires this loader if a failure shows that it is of no further use. The caller must not have
     * given the loader back yet.
     */
    public void failed(Thrown.ByJob thrown) {
      if (thrown.mentions("ExceptionInInitializerError")
          || thrown.mentions("Could not initialize class")) {
        retire();
      }
      if (thrown.mentions("already loaded in another classloader")) {
        libraryIsTaken.set(true);
      }
    }

    /**
     * Keeps later deployments from getting this loader. The caller must not have given the loader
     * back yet.
     */
    public void retire() {
      synchronized (JobLoaders.this) {
        reusable.remove(loader.jobId(), this);
      }
    }

    /** Ends the use that {@link #take} has begun. */
    void giveBack() {
      boolean unneeded;
      synchronized (JobLoaders.this) {
        idleSinceNanos = nanoClock.getAsLong();
        unneeded = --users == 0 && reusable.get(loader.jobId()) != this;
      }
      if (unneeded) {
        close();
      }
    }

    private void close() {
      release.run();
      try (files) {
        loader.close();
      } catch (IOException e) {
        log.warn("cannot close the jars of job-{}: {}", loader.jobId(), e.toString());
      }
    }
  }

  public JobLoaders(JobJars jars, LongSupplier nanoClock) {
    this.jars = jars;
    this.nanoClock = nanoClock;
  }

  /**
   * Returns a loader for the job's code. The caller must give it back exactly once.
   *
   * @throws IOException if the job's jars cannot be fetched
   */
  Entry take(long jobId, JobSpec spec) throws IOException {
    JobSpec code = spec.toBuilder().clearGraph().clearPolicy().build();
    retire(entry -> entry.loader.jobId() == jobId && !entry.code.equals(code));
    dropIfFilesAreLost(jobId);
    if (libraryIsTaken.getAndSet(false)) {
      // A closed loader gives up its native libraries only when it is collected.
      System.gc();
    }
    Entry kept = reuse(jobId, code);
    if (kept != null) {
      return kept;
    }
    PreparedLoader fresh = prepared.get(jobId);
    if (fresh == null
        || !fresh.jarSha256().equals(spec.getJarSha256())
        || !fresh.libraries().equals(spec.getLibrariesList())
        || !prepared.remove(jobId, fresh)) {
      fresh = open(jobId, spec.getJarSha256(), spec.getLibrariesList());
    }
    Entry opened = new Entry(fresh.loader(), fresh.files(), code, spec.getPolicy());
    if (spec.getLibrariesCount() > 0) {
      synchronized (this) {
        reusable.putIfAbsent(jobId, opened);
      }
    }
    return opened;
  }

  private void dropIfFilesAreLost(long jobId) {
    Entry kept;
    synchronized (this) {
      kept = reusable.get(jobId);
    }
    if (kept != null && kept.files.hasLostFiles()) { // The disk may hang, so this holds no lock.
      retire(kept::equals);
    }
    discard(one -> one.loader().jobId() == jobId && one.files().hasLostFiles());
  }

  /** Returns how long an unused loader is kept, which is twice the job's longest restart delay. */
  private static long keptNanos(CheckpointPolicy policy) {
    int doublings = policy.hasRestartDoublings() ? policy.getRestartDoublings() : USUAL_DOUBLINGS;
    long most = LONGEST_IDLE.toMillis();
    long millis = Math.min(most, Math.min(most, policy.getRestartDelayMillis()) << (doublings + 1));
    return Math.max(IDLE.toNanos(), TimeUnit.MILLISECONDS.toNanos(millis));
  }

  private PreparedLoader open(long jobId, String jarSha256, List<Library> libraries)
      throws IOException {
    JobJars.Pinned files = jars.fetch(jarSha256, libraries);
    try {
      return new PreparedLoader(
          jarSha256, libraries, files.classPath().open(jobId), files, nanoClock.getAsLong());
    } catch (Throwable e) {
      files.close();
      throw e;
    }
  }

  /**
   * Makes the loader for a job's next version, with the classes that the present version has needed
   * on this agent. It does nothing for a job without libraries, which has few classes.
   */
  void prepare(long jobId, String jarSha256, List<Library> libraries) throws IOException {
    Entry present;
    synchronized (this) {
      present = reusable.get(jobId);
    }
    if (present != null && !libraries.isEmpty()) {
      PreparedLoader next = open(jobId, jarSha256, libraries);
      discard(one -> one.loader().jobId() == jobId);
      prepared.put(jobId, next); // A deployment that does not wait may take it over from here on.
      next.load(present.loader.definedNames());
    }
  }

  private void discard(Predicate<PreparedLoader> which) {
    for (PreparedLoader one : List.copyOf(prepared.values())) {
      try {
        if (which.test(one) && prepared.remove(one.loader().jobId(), one)) {
          one.close();
        }
      } catch (IOException e) {
        log.warn("cannot close the jars of job-{}: {}", one.loader().jobId(), e.toString());
      }
    }
  }

  private synchronized @Nullable Entry reuse(long jobId, JobSpec code) {
    Entry kept = reusable.get(jobId);
    // A slow deployment of another version may have left its loader just now.
    if (kept == null || !kept.code.equals(code)) {
      return null;
    }
    kept.users++;
    return kept;
  }

  /** Retires the loader of a job that has ended. */
  public void ended(long jobId) {
    discard(one -> one.loader().jobId() == jobId);
    retire(entry -> entry.loader.jobId() == jobId);
  }

  /** Retires the loaders that no task has used for a long time. */
  public void retireIdle() {
    long now = nanoClock.getAsLong();
    discard(one -> now - one.sinceNanos() >= IDLE.toNanos());
    retire(entry -> entry.users == 0 && now - entry.idleSinceNanos >= entry.keptNanos);
  }

  /** Retires all loaders. */
  @Override
  public void close() {
    discard(one -> true);
    retire(entry -> true);
  }

  private void retire(Predicate<Entry> which) {
    List<Entry> unneeded = new ArrayList<>();
    synchronized (this) {
      for (Entry entry : List.copyOf(reusable.values())) {
        if (which.test(entry)) {
          entry.retire();
          if (entry.users == 0) {
            unneeded.add(entry);
          }
        }
      }
    }
    unneeded.forEach(Entry::close); // This runs the job's code, so it must not hold the lock.
  }
}
