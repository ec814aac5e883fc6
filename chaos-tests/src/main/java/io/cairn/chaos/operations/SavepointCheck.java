package io.cairn.chaos.operations;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Remembers the savepoints of a run, and checks that each stays until it is deleted. A savepoint is
 * known by its name, which is unique in the run. This class is thread-safe.
 */
final class SavepointCheck {
  /**
   * A completed savepoint.
   *
   * @param job the id of the job that took it
   * @param jobName the name of that job
   */
  record Savepoint(String name, long job, String jobName, long checkpoint, String path) {}

  private final Map<String, Savepoint> completed = new LinkedHashMap<>();
  private final Set<String> inDoubt = new HashSet<>();
  private final Set<String> deleted = new HashSet<>();

  /** Notes a savepoint that the cluster has shown as completed. */
  synchronized void seen(Savepoint savepoint) {
    completed.putIfAbsent(savepoint.name(), savepoint);
  }

  /** Returns the savepoints that must exist, oldest first. */
  synchronized List<Savepoint> kept() {
    return completed.values().stream()
        .filter(one -> !inDoubt.contains(one.name()) && !deleted.contains(one.name()))
        .toList();
  }

  /** Chooses the oldest such savepoint for deletion. From now on it may exist or not. */
  synchronized Optional<Savepoint> beginDeletion(Predicate<Savepoint> suitable) {
    Optional<Savepoint> chosen = kept().stream().filter(suitable).findFirst();
    chosen.ifPresent(one -> inDoubt.add(one.name()));
    return chosen;
  }

  /** Notes the answer to a deletion. After a refusal, the savepoint must still exist. */
  synchronized void endDeletion(Savepoint savepoint, boolean accepted) {
    inDoubt.remove(savepoint.name());
    if (accepted) {
      deleted.add(savepoint.name());
    }
  }

  /** Compares the names of all completed savepoints that the cluster lists with the known ones. */
  synchronized List<String> differences(Set<String> listed) {
    List<String> wrong = new ArrayList<>();
    for (Savepoint one : kept()) {
      if (!listed.contains(one.name())) {
        wrong.add("job " + one.job() + " has lost its savepoint " + one.name());
      }
    }
    deleted.stream()
        .filter(listed::contains)
        .forEach(name -> wrong.add("the deleted savepoint " + name + " is listed"));
    return wrong;
  }
}
