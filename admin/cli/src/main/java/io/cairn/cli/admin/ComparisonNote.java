package io.cairn.cli.admin;

import io.cairn.admin.answer.MemberHealth;
import java.util.List;

/** The warning below a table of coordinators whose verdict DIFFERS cannot be trusted. */
public final class ComparisonNote {
  private ComparisonNote() {}

  /** Returns the lines of the warning, or no lines if the verdicts can be trusted. */
  public static List<String> of(List<MemberHealth> members) {
    return members.stream().anyMatch(MemberHealth::mayDifferOnlyInTexts)
        ? List.of(
            "This comparison is void if the cluster has ever run more than one release. It",
            "comes from a release before 0.5.0, which also compares the wording of messages.",
            "Upgrade the coordinators and ask again before you rebuild a replica.")
        : List.of();
  }
}
