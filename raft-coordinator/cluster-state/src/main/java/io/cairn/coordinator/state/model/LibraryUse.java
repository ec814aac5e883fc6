package io.cairn.coordinator.state.model;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Says which files of libraries a new job may use, according to one version of the replicated
 * state. A library is a jar that a job needs besides its own jar. The <em>generation</em> of a
 * library's file is the id of the cluster's newest job at the time when the file was stored. This
 * class is immutable.
 *
 * <p>A file is <em>usable</em> if a job in the state uses it, or if it is at most {@link
 * #FRESH_GENERATIONS} generations old. The state machine refuses a job that names any other file.
 * Generations only grow, so a file that is not usable never becomes usable again. This fact
 * separates submissions from deletions without a lock or a clock: any coordinator may delete an
 * unusable file at any later time. Even a former leader may do so. If the same jar is needed again,
 * it is stored in the current generation, and thus under another name.
 */
public final class LibraryUse {
  /**
   * For how many further submissions a file stays usable although no job uses it. This gives a
   * client the time to upload all libraries of its job while other clients submit theirs.
   */
  public static final int FRESH_GENERATIONS = 64;

  private final long generation;

  /** The generations that jobs use, by the hash of the library. */
  private final Map<String, NavigableSet<Long>> used = new HashMap<>();

  /**
   * Collects the libraries of all jobs, including ended ones, because those can be restarted. The
   * libraries of a former version of a job count while its checkpoints can be restored.
   */
  public LibraryUse(ClusterState state) {
    this.generation = state.lastJob();
    for (JobState job : state.jobs().values()) {
      for (JobSpec spec : job.specsInUse()) {
        for (Library library : spec.libraries()) {
          used.computeIfAbsent(library.sha256(), first -> new TreeSet<>())
              .add(library.generation());
        }
      }
    }
  }

  /** Returns whether a new job may name this file. */
  public boolean isUsable(Library library) {
    return isUsed(library) || generation - library.generation() <= FRESH_GENERATIONS;
  }

  /**
   * Returns whether this file is expected to stay usable while a client prepares its submission. An
   * unused file may be at most half of {@link #FRESH_GENERATIONS} generations old.
   */
  public boolean staysUsable(Library library) {
    return isUsed(library) || generation - library.generation() <= FRESH_GENERATIONS / 2;
  }

  /** Returns whether a job in the state uses this file. */
  public boolean isUsed(Library library) {
    NavigableSet<Long> generations = used.get(library.sha256());
    return generations != null && generations.contains(library.generation());
  }

  /** Returns the newest generation in which a job uses the jar with this hash. */
  public OptionalLong usedGeneration(String sha256) {
    NavigableSet<Long> generations = used.get(sha256);
    return generations == null ? OptionalLong.empty() : OptionalLong.of(generations.last());
  }

  /** Returns the generation that a jar would get if it were stored now. */
  public long generation() {
    return generation;
  }
}
