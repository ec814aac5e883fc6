package io.cairn.benchmarks.takeover;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Checks that the output of a {@link Workload} equals that of a run without faults. The job may
 * still be running. This class is not thread-safe.
 */
final class OutputCheck {
  private final Workload workload;
  private final BitSet seen = new BitSet();
  private final Map<Integer, Integer> highestByInstance = new HashMap<>();
  private long repeated;
  private long wrongState;

  OutputCheck(Workload workload) {
    this.workload = workload;
  }

  void add(OutputLine line) {
    int index = Math.toIntExact(line.number() - workload.keys());
    repeated += seen.get(index) ? 1 : 0;
    wrongState += line.previous() == workload.previousOf(line.number()) ? 0 : 1;
    seen.set(index);
    highestByInstance.merge(line.instance(), index, Math::max);
  }

  /**
   * Returns the number of lines, if they are exact. Each task receives its numbers in order. So no
   * number may be missing up to the point that the slowest task has committed.
   *
   * @param tasks the present number of keyed tasks
   * @throws IOException if a line is repeated or missing, or shows a wrong state
   */
  long requireExact(int tasks) throws IOException {
    int complete =
        IntStream.range(0, tasks).map(i -> highestByInstance.getOrDefault(i, 0)).min().orElse(0);
    long missing = complete + 1L - seen.get(0, complete + 1).cardinality();
    if (repeated + missing + wrongState > 0) {
      throw new IOException(
          "the output is wrong: %d lines are repeated, %d are missing, and %d show a wrong state"
              .formatted(repeated, missing, wrongState));
    }
    return seen.cardinality();
  }
}
