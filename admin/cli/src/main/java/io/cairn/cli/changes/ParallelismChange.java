package io.cairn.cli.changes;

import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the user if a newly submitted job has a different parallelism than the earlier job whose
 * state it restores. This can surprise the user after a {@code cairn job rescale}. A submission
 * always takes the parallelism from the job's code and arguments, so it undoes the rescale. This
 * class has no side effects.
 */
final class ParallelismChange {
  private ParallelismChange() {}

  /** Returns the note for the user, or an empty result if no operator's parallelism has changed. */
  static Optional<String> between(JobInfo earlier, JobInfo submitted) {
    Map<String, Integer> before = earlier.parallelism();
    List<String> changes = new ArrayList<>();
    StringBuilder options = new StringBuilder();
    boolean canRescale = true;
    for (GraphInfo.Operator operator : submitted.operators()) {
      String id = operator.id();
      int now = operator.parallelism();
      int was = before.getOrDefault(id, now);
      if (was != now) {
        changes.add(id + " " + now + " (was " + was + ")");
        options.append(" --operator ").append(id).append('=').append(was);
        canRescale &= !operator.fixed();
      }
    }
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    String command = "cairn job rescale " + submitted.name() + options;
    return Optional.of(
        "note: the parallelism is that of the submitted code, not that of job-"
            + earlier.id()
            + ": "
            + String.join(", ", changes)
            + (canRescale ? "; to change it back: " + command : ""));
  }
}
