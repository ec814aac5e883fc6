package io.cairn.agent.health;

import io.cairn.protocol.v1.Exhaustion;
import io.cairn.protocol.v1.HostedAttempt;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the jobs have used up something that they share, and says which jobs may have done
 * it. Only one thread may call {@link #look}, once a second. Any thread may read the result.
 */
final class ResourceWatch {
  /** A job is a suspect if it was here within so many looks, because it may have failed since. */
  private static final int RECENT_LOOKS = 5;

  /** Something that all jobs of the process draw on. */
  interface Resource {
    /**
     * Returns what is used up, or an empty string.
     *
     * @param wasShort whether it was used up before. It then needs more room to count as free,
     *     because a task that fails always frees a little
     */
    String shortage(boolean wasShort);

    /** Returns whether a new process gets it back. */
    default boolean isFreedByExit() {
      return true;
    }

    /** Returns whether this job may have used it up. */
    default boolean mayBlame(long jobId) {
      return true;
    }
  }

  /** What is exhausted, and whether a new process would help. */
  record Shortage(Exhaustion evidence, boolean freedByExit) {}

  private final List<Resource> resources;
  private final LongSupplier millis;
  private final ArrayDeque<List<HostedAttempt>> recent = new ArrayDeque<>();
  private @Nullable Resource exhausted;
  private long sinceMillis;
  private volatile @Nullable Shortage shortage;

  ResourceWatch(List<Resource> resources, LongSupplier millis) {
    this.resources = resources;
    this.millis = millis;
  }

  /** Measures the resources. A job that arrives after the shortage has begun is no suspect. */
  void look(List<HostedAttempt> hosted) {
    recent.add(hosted);
    if (recent.size() > RECENT_LOOKS) {
      recent.remove();
    }
    Shortage known = shortage;
    if (known != null && exhausted != null && !exhausted.shortage(true).isEmpty()) {
      long lasts = millis.getAsLong() - sinceMillis;
      shortage =
          new Shortage(
              known.evidence().toBuilder().setForMillis(lasts).build(), known.freedByExit());
      return;
    }
    shortage = find();
  }

  private @Nullable Shortage find() {
    for (Resource resource : resources) {
      String why = resource.shortage(false);
      if (!why.isEmpty()) {
        Map<Long, HostedAttempt> suspects = new TreeMap<>();
        recent.forEach(all -> all.forEach(one -> suspects.put(one.getJobId(), one)));
        suspects.keySet().removeIf(job -> !resource.mayBlame(job));
        // What others have done to the machine is for the probes to find.
        if (!suspects.isEmpty() || resource.isFreedByExit()) {
          exhausted = resource;
          sinceMillis = millis.getAsLong();
          return new Shortage(
              Exhaustion.newBuilder().setWhy(why).addAllSuspects(suspects.values()).build(),
              resource.isFreedByExit());
        }
      }
    }
    return null;
  }

  Optional<Shortage> shortage() {
    return Optional.ofNullable(shortage);
  }
}
