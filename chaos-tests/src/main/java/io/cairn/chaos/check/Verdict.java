package io.cairn.chaos.check;

import java.util.List;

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

  public boolean holds() {
    return violations.isEmpty();
  }
}
