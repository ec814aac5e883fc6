package io.cairn.chaos.check;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of checking one invariant.
 *
 * @param invariant a short description, such as {@code one decision per checkpoint}
 * @param examined how many items were checked; if it is 0, the verdict proves nothing
 * @param violations what is wrong and where; empty if the invariant holds
 * @param note further details for the report
 */
public record Verdict(String invariant, long examined, List<String> violations, String note) {
  public Verdict {
    violations = List.copyOf(violations);
  }

  public static Verdict of(String invariant, long examined, List<String> violations) {
    return new Verdict(invariant, examined, violations, "");
  }

  public Verdict with(String remark) {
    return new Verdict(invariant, examined, violations, remark);
  }

  /** Adds the verdict on the same invariant from an earlier part of the run. */
  public Verdict and(Verdict earlier) {
    List<String> both = Stream.concat(earlier.violations.stream(), violations.stream()).toList();
    return new Verdict(invariant, examined + earlier.examined, both, note);
  }

  public boolean holds() {
    return violations.isEmpty();
  }
}
