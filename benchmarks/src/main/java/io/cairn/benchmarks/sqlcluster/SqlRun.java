package io.cairn.benchmarks.sqlcluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/**
 * One run of a Nexmark query, from its first event until its last sink has seen the end.
 *
 * @param processorMillis the processor time of all processes of the engine
 * @param checkpoints the number of checkpoints that began while the job was working, and completed
 * @param stateBytes the size of the largest checkpoint
 * @param output the number of rows in the result, and their checksum
 */
record SqlRun(
    long events,
    long millis,
    long processorMillis,
    int checkpoints,
    long stateBytes,
    String output) {
  private static final int POLL_MILLIS = 100;

  /** Asking the engine more often would take processor time from it. */
  private static final int POLLS_PER_QUESTION = 20;

  private static final Duration BOUND = Duration.ofHours(1);

  double perSecond() {
    return events * 1e3 / millis;
  }

  /** Waits for the end of a job whose source and sink report to a file. */
  static SqlRun await(SqlEngine engine, Path meter, long events)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + BOUND.toNanos();
    LongSummaryStatistics processorNanos = new LongSummaryStatistics();
    Map<Long, SqlEngine.Checkpoint> checkpoints = new TreeMap<>();
    long size = 0;
    boolean finished = false;
    for (long poll = 1; !finished; poll++) {
      Thread.sleep(POLL_MILLIS);
      if (poll % POLLS_PER_QUESTION == 0) {
        finished = engine.hasFinished();
        engine.checkpoints().forEach(one -> checkpoints.put(one.id(), one));
      }
      if (Files.size(meter) > size) {
        size = Files.size(meter);
        processorNanos.accept(engine.processorNanos());
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the job has not finished within an hour; give fewer --events");
      }
    }
    long processorMillis = (processorNanos.getMax() - processorNanos.getMin()) / 1_000_000;
    return of(events, Files.readAllLines(meter), processorMillis, checkpoints.values());
  }

  /** Reads lines of the forms {@code begin MILLIS} and {@code end MILLIS ROWS CHECKSUM}. */
  static SqlRun of(
      long events, List<String> meter, long processorMillis, Collection<SqlEngine.Checkpoint> all) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    long rows = 0;
    long sum = 0;
    for (String line : meter) {
      String[] words = line.split(" ", -1);
      times.accept(Long.parseLong(words[1]));
      if (words[0].equals("end")) {
        rows += Long.parseLong(words[2]);
        sum += Long.parseLong(words[3]);
      }
    }
    // Each engine ends a job with one more checkpoint, which does not count.
    long last = all.stream().mapToLong(SqlEngine.Checkpoint::id).max().orElse(0);
    long checkpoints =
        all.stream()
            .filter(one -> one.id() != last && one.beganMillis() < times.getMax())
            .filter(one -> one.beganMillis() >= times.getMin())
            .count();
    return new SqlRun(
        events,
        times.getMax() - times.getMin(),
        processorMillis,
        (int) checkpoints,
        all.stream().mapToLong(SqlEngine.Checkpoint::stateBytes).max().orElse(0),
        rows + " " + sum);
  }
}
