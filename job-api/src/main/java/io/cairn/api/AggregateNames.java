package io.cairn.api;

import java.util.List;

/**
 * Compares the aggregate of a window with the one that has filled its stored accumulators. Their
 * schemas do not tell: a count and a sum are both a number, and a minimum looks like a maximum.
 */
final class AggregateNames {
  static final String PARAMETER = "aggregate";
  static final String CUSTOM = "custom";
  static final String TOP = "top ";
  private static final String SEPARATOR = ", ";

  private AggregateNames() {}

  static String of(Aggregate<?, ?, ?> aggregate) {
    return String.join(SEPARATOR, aggregate.storedNames());
  }

  /** Refuses an aggregate that would misread the stored accumulators, and reports other changes. */
  static void check(KeyedContext context, ParameterHistory history, Aggregate<?, ?, ?> aggregate) {
    history.ignore(PARAMETER);
    List<String> declared = aggregate.storedNames();
    for (String former : history.formerValues(PARAMETER)) {
      List<String> names = List.of(former.split(SEPARATOR, -1));
      String change = history.change(PARAMETER, former);
      if (former.equals(ParameterHistory.NONE)) {
        continue; // The windows were only recognized from their panes.
      } else if (names.size() != declared.size()) {
        throw history.refusal(PARAMETER, former, "open windows hold only the old values");
      }
      for (int i = 0; i < names.size(); i++) {
        String old = names.get(i);
        String now = declared.get(i);
        if (old.equals(now)) {
          continue;
        }
        if (old.startsWith(CUSTOM) || now.startsWith(CUSTOM)) {
          context.report(
              CheckFinding.notChecked(change + "; it must understand the stored accumulators"));
        } else if (old.startsWith(TOP) && now.startsWith(TOP) && most(now) < most(old)) {
          context.report(
              CheckFinding.irreversible(change + "; open windows forget their other records"));
        } else {
          throw history.refusal(PARAMETER, former, "open windows hold only the old values");
        }
      }
    }
  }

  private static int most(String top) {
    return Integer.parseInt(top.substring(TOP.length()));
  }
}
