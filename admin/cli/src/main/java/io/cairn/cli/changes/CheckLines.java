package io.cairn.cli.changes;

import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.OperatorCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Turns the result of the check before an upgrade into lines for people. */
final class CheckLines {
  /** The label of each result and of each kind of finding. Any other is printed as it is. */
  private static final Map<String, String> LABELS =
      Map.of(
          "PASSED",
          "checked",
          "SKIPPED",
          "not checked",
          "NOTE",
          "note",
          "NOT_CHECKED",
          "not checked",
          "DROPS_DATA",
          "drops data",
          "IRREVERSIBLE",
          "one-way",
          "NEEDS_CUT",
          "needs cut",
          "REFUSES_REPEATS",
          "may fail",
          "WRITES_AT_ONCE",
          "not held");

  private CheckLines() {}

  /** Returns one line for each operator, followed by one line for each of its findings. */
  static List<String> of(CheckInfo check) {
    List<String> lines = new ArrayList<>();
    for (OperatorCheck operator : check.operators()) {
      lines.add(line(operator.result(), operator.operator(), operator.detail()));
      for (OperatorCheck.Finding finding : operator.findings()) {
        // The operator's own line names the reasons for a refusal.
        if (!List.of("UNDECLARED", "UNFINISHED", "HOLDS_STATE").contains(finding.kind())) {
          lines.add(line(finding.kind(), operator.operator(), finding.text()));
        }
      }
    }
    return lines;
  }

  private static String line(String kind, String operator, String text) {
    return "  %-11s %s: %s".formatted(LABELS.getOrDefault(kind, kind), operator, text);
  }
}
