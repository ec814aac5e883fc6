package io.cairn.agent.code;

import io.cairn.protocol.v1.Follow;
import io.cairn.protocol.v1.JobCopies;
import io.cairn.protocol.v1.Library;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads jars before they are needed, so that a takeover does not have to wait for them. This
 * agent <em>follows</em> a job if it copies the job's state in order to take tasks over. While an
 * upgrade is prepared, the leader names the jars of the new version instead. The jars of followed
 * jobs come first, and stay on the disk while the jobs are followed. The libraries of the other
 * running jobs come next, because this agent may get tasks of those jobs after a failure.
 *
 * <p>The downloads run one after the other, so they occupy at most one worker thread. This class is
 * thread-safe, and its methods do not block.
 */
public final class JarPrefetch {
  private static final Logger log = LoggerFactory.getLogger(JarPrefetch.class);

  private final JobJars jars;
  private final JobLoaders loaders;
  private final Executor workers;
  private final BooleanSupplier hasRoom;
  private final Map<Long, Followed> followed = new HashMap<>();
  private final Deque<Library> spare = new ArrayDeque<>();
  private boolean working;
  private boolean news;

  /** The code of a followed job. The lock of the prefetch guards the mutable fields. */
  private static final class Followed {
    private final long job;
    private final String jarSha256;
    private final List<Library> libraries;
    private final long upgrade;
    private boolean due;
    private boolean tried;
    private JobJars.@Nullable Pinned pinned;

    private Followed(Follow first) {
      this.job = first.getJobId();
      this.upgrade = first.getUpgrade();
      this.jarSha256 = first.getJarSha256();
      this.libraries = first.getLibrariesList();
    }

    /** Returns whether a message is about the same jars. A later message omits the libraries. */
    private boolean isNamedIn(Follow message) {
      return jarSha256.equals(message.getJarSha256())
          && upgrade == message.getUpgrade()
          && (message.getLibrariesCount() == 0 || libraries.equals(message.getLibrariesList()));
    }
  }

  /**
   * Creates the prefetch.
   *
   * @param hasRoom says whether the disk has room for files that may never be needed
   */
  public JarPrefetch(JobJars jars, JobLoaders loaders, Executor workers, BooleanSupplier hasRoom) {
    this.jars = jars;
    this.loaders = loaders;
    this.workers = workers;
    this.hasRoom = hasRoom;
  }

  /** Downloads the job's code once. A failed download is tried again with the next message. */
  public void follow(Follow message) {
    JobJars.Pinned pinned = forgetUnlessNamedIn(message);
    if (pinned != null) {
      workers.execute(pinned::close); // It may wait for the cache, which deletes files.
    }
    if (!message.getJarSha256().isEmpty() && remember(message)) {
      workers.execute(this::work);
    }
  }

  /**
   * Adds to the report of the agent's copies which upgrades it has fetched the jars for. A download
   * that has failed counts too. The deployment then tries again, and its failure tells the user
   * why.
   */
  public synchronized List<JobCopies> addTo(List<JobCopies> copies) {
    news = false;
    Map<Long, JobCopies.Builder> jobs = new TreeMap<>();
    copies.forEach(job -> jobs.put(job.getJobId(), job.toBuilder()));
    for (Followed code : followed.values()) {
      if (code.upgrade > 0 && code.tried) {
        jobs.computeIfAbsent(code.job, job -> JobCopies.newBuilder().setJobId(job))
            .setUpgrade(code.upgrade);
      }
    }
    return jobs.values().stream().map(JobCopies.Builder::build).toList();
  }

  /** Returns whether the jars of an upgrade have been fetched since the last {@link #addTo}. */
  public synchronized boolean hasNews() {
    return news;
  }

  private synchronized void tried(Followed code) {
    news |= code.upgrade > 0 && !code.tried;
    code.tried = true;
  }

  /** Downloads the libraries that running jobs use. The list replaces the previous one. */
  public void inUse(List<Library> libraries) {
    if (remember(libraries)) {
      workers.execute(this::work);
    }
  }

  private synchronized JobJars.@Nullable Pinned forgetUnlessNamedIn(Follow message) {
    Followed known = followed.get(message.getJobId());
    if (known == null || known.isNamedIn(message)) {
      return null;
    }
    followed.remove(known.job);
    return known.pinned;
  }

  /** Records that the job is followed. Returns whether the caller must start a worker. */
  private synchronized boolean remember(Follow message) {
    Followed code = followed.computeIfAbsent(message.getJobId(), job -> new Followed(message));
    code.due = code.pinned == null;
    return code.due && begin();
  }

  private synchronized boolean remember(List<Library> libraries) {
    spare.clear();
    spare.addAll(libraries);
    return begin();
  }

  private synchronized boolean begin() {
    boolean idle = !working;
    working = true;
    return idle;
  }

  private void work() {
    for (Runnable download = next(); download != null; download = next()) {
      download.run();
    }
  }

  private synchronized @Nullable Runnable next() {
    for (Followed code : followed.values()) {
      if (code.due) {
        code.due = false;
        return () -> download(code);
      }
    }
    Library library = spare.poll();
    working = library != null;
    return library == null ? null : () -> download(library);
  }

  private void download(Followed code) {
    try {
      JobJars.Pinned pinned = jars.fetch(code.jarSha256, code.libraries);
      if (!keep(code, pinned)) {
        pinned.close();
      } else if (code.upgrade > 0) {
        loaders.prepare(code.job, code.jarSha256, code.libraries);
      }
    } catch (IOException | RuntimeException e) {
      log.debug("cannot download the code of job-{} in advance", code.job, e);
    }
    tried(code);
  }

  /** Stores the job's downloaded jars. Returns false if the job is no longer followed. */
  private synchronized boolean keep(Followed code, JobJars.Pinned pinned) {
    code.pinned = pinned;
    code.due = false;
    return followed.get(code.job) == code;
  }

  private void download(Library library) {
    try {
      if (hasRoom.getAsBoolean()) {
        jars.prefetch(library);
      }
    } catch (IOException | RuntimeException e) { // A deployment that needs it will try again.
      log.debug("cannot download the library {} in advance", library.getName(), e);
    }
  }
}
