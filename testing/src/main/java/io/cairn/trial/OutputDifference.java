package io.cairn.trial;

import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The difference between the expected output and the output of a run. The order of the records is
 * ignored.
 *
 * @param missing the records that the run has written less often than expected
 * @param additional the records that the run has written more often than expected
 * @param doubled how many of the additional records are duplicates of expected records
 */
record OutputDifference(List<String> missing, List<String> additional, long doubled) {
  private static final int SHOWN = 3;
  private static final int LONGEST = 200;

  static OutputDifference between(List<String> expected, List<String> actual) {
    Map<String, Integer> counts = new TreeMap<>();
    expected.forEach(record -> counts.merge(record, 1, Integer::sum));
    Set<String> known = Set.copyOf(counts.keySet());
    actual.forEach(record -> counts.merge(record, -1, Integer::sum));
    List<String> missing = new ArrayList<>();
    List<String> additional = new ArrayList<>();
    counts.forEach(
        (record, count) -> {
          for (int i = 0; i < Math.abs(count); i++) {
            (count > 0 ? missing : additional).add(record);
          }
        });
    return new OutputDifference(
        missing, additional, additional.stream().filter(known::contains).count());
  }

  boolean isNone() {
    return missing.isEmpty() && additional.isEmpty();
  }

  /** Returns one line about the missing records and one about the additional records. */
  String describe() {
    StringBuilder text = new StringBuilder();
    if (!missing.isEmpty()) {
      text.append("%n  missing: %s".formatted(some(missing)));
    }
    if (!additional.isEmpty()) {
      String twice = doubled == 0 ? "" : " (%,d of them are written twice)".formatted(doubled);
      text.append("%n  too much: %s%s".formatted(some(additional), twice));
    }
    return text.toString();
  }

  /** Returns a value of the job as one short line in quotes, with control characters escaped. */
  static String quote(@Nullable Object value) {
    String text = String.valueOf(value);
    String shown = text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    return "'" + VisibleText.of(shown) + "'";
  }

  private static String some(List<String> records) {
    List<String> first = records.stream().limit(SHOWN).map(OutputDifference::quote).toList();
    return "%,d %s, %s%s"
        .formatted(
            records.size(),
            records.size() == 1 ? "record" : "records",
            String.join(", ", first),
            records.size() > SHOWN ? ", …" : "");
  }
}
