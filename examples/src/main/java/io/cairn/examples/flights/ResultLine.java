package io.cairn.examples.flights;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the lines that the job writes. A line has comma-separated fields, and no field contains a
 * comma.
 *
 * <p>For each flight, the job writes one line for its airport of origin and one for its route:
 *
 * <pre>{@code
 * update,<kind>,<key>,<sequence>,<delay>,<total>,<late>
 * update,airport,DFW,17,66,410,5
 * }</pre>
 *
 * <ul>
 *   <li>{@code kind} is {@code airport} or {@code route}, and {@code key} is, for example, {@code
 *       DFW} or {@code DFW-IAD}.
 *   <li>{@code sequence} counts the flights of this key, from 1.
 *   <li>{@code delay} is the delay of this flight in minutes, which is negative if it left early.
 *   <li>{@code total} is the sum of the key's delays, including this one.
 *   <li>{@code late} is the number of the key's flights that were late, including this one.
 * </ul>
 *
 * <p>When the input has ended, the job writes one line for each key:
 *
 * <pre>{@code
 * final,<kind>,<key>,<count>,<total>,<late>,<late share>,<worst>
 * final,route,DFW-IAD,23,410,5,0.2173,66 41 41 20 17
 * }</pre>
 *
 * <ul>
 *   <li>{@code late share} is {@code late / count}, rounded down to four decimals.
 *   <li>{@code worst} lists the five greatest delays in descending order, separated by spaces.
 * </ul>
 *
 * <p>The order of a key's flights is not fixed, because several source tasks read at once.
 * Everything else is fixed. The sequences of a key run from 1 to n without a gap or a repetition.
 * Each total is the previous total plus the delay. The delays are exactly those of the input, and
 * the final line is always the same.
 */
final class ResultLine {

  private ResultLine() {}

  static String update(KeyKind kind, String key, Totals now, int delayMinutes) {
    return "update,"
        + kind.word()
        + ','
        + key
        + ','
        + now.count()
        + ','
        + delayMinutes
        + ','
        + now.totalDelayMinutes()
        + ','
        + now.late();
  }

  static String last(KeyKind kind, String key, Totals totals, List<Integer> worst) {
    long share = totals.latePerTenThousand();
    return "final,%s,%s,%d,%d,%d,%d.%04d,%s"
        .formatted(
            kind.word(),
            key,
            totals.count(),
            totals.totalDelayMinutes(),
            totals.late(),
            share / 10_000,
            share % 10_000,
            worst.stream().map(String::valueOf).collect(Collectors.joining(" ")));
  }
}
