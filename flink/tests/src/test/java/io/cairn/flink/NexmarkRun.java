package io.cairn.flink;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.examples.nexmark.Events;
import io.cairn.localcluster.JobHandle;
import io.cairn.nexmark.CommittedRows;
import io.cairn.nexmark.NexmarkSql;
import io.cairn.nexmark.ReleaseFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Nexmark queries as one SQL job. The test releases the events in portions, so that each fault hits
 * a job that has state and has more to read.
 */
final class NexmarkRun {
  /** Flink's setting for the time between checkpoints. */
  static final String INTERVAL = "execution.checkpointing.interval";

  /** At this rate, a few thousand events span minutes of event time, and so many windows. */
  private static final long EVENTS_PER_SECOND = 50;

  private static final long BIDS_PERCENT = 92;
  private static final int WINNING_BIDS = 9;

  /** The position of the bid's price in a row of {@link #WINNING_BIDS}. */
  private static final int PRICE_COLUMN = 10;

  private final List<Integer> queries;
  private final long events;
  private final Path directory;
  private final ReleaseFile release;
  private long released;

  NexmarkRun(List<Integer> queries, long events, Path directory) throws IOException {
    this.queries = queries;
    this.events = events;
    this.directory = Files.createDirectories(directory);
    this.release = new ReleaseFile(directory.resolve("release"));
  }

  /** Describes a cluster whose jobs have the connectors that the queries need. */
  static FlinkCluster.Builder cluster(String name) {
    return FlinkCluster.named(name).librariesOf(NexmarkSql.class, Events.class);
  }

  /** Returns the program for Cairn, which reads only the events that have been released. */
  FlinkProgram program() {
    return program(Optional.of(release), "cairn");
  }

  /** Submits the same job as a SQL file. The options may override the checkpoint interval. */
  JobHandle submitTo(FlinkCluster cluster, String... options) throws Exception {
    Stream<String> usual = Stream.of("--name=nexmark", "-p", "2", "-D" + INTERVAL + "=1 s");
    return cluster.sql(
        script(Optional.of(release), "cairn").text(),
        Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
  }

  private NexmarkSql.Script script(Optional<ReleaseFile> pace, String output) {
    return new NexmarkSql(events, EVENTS_PER_SECOND, pace)
        .toFiles(queries, "file://" + directory.resolve(output));
  }

  private FlinkProgram program(Optional<ReleaseFile> pace, String output) {
    NexmarkSql.Script script = script(pace, output);
    return FlinkProgram.of(
            environment -> {
              script.attachTo(environment);
              environment.execute("nexmark");
            })
        .with("parallelism.default", "2")
        .with(INTERVAL, "1 s");
  }

  /** Lets the job read one of this many equal portions of the events. */
  void releaseOneOf(int portions) throws IOException {
    released += events / portions;
    release.release(released);
  }

  /** Releases a portion, and waits until query 0 has written output from it. */
  void readOneOf(int portions, JobHandle job) throws Exception {
    long before = writtenBytes(0);
    releaseOneOf(portions);
    job.await("it has written more", () -> writtenBytes(0) > before);
  }

  /** Lets the job read the remaining events, but not end. */
  void releaseAllButTheEnd() throws IOException {
    release.release(events);
  }

  /** Returns the size of the files that a query has written, whether or not they are committed. */
  private long writtenBytes(int query) {
    File[] files = directory.resolve("cairn/q" + query).toFile().listFiles();
    return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
  }

  /** Returns whether the windows in processing time have counted all bids of the input. */
  boolean hasCountedAllBids() throws IOException {
    long counted = countedBids().values().stream().mapToLong(Integer::longValue).sum();
    return counted >= events * BIDS_PERCENT / 100;
  }

  private SortedMap<String, Integer> countedBids() throws IOException {
    SortedMap<String, Integer> bids = new TreeMap<>();
    committed(NexmarkSql.PROCESSING_TIME)
        .forEach(
            (row, times) ->
                bids.merge(column(row, 0), times * Integer.parseInt(column(row, 1)), Integer::sum));
    return bids;
  }

  private static SortedMap<String, Integer> bidsByBidder(SortedMap<String, Integer> allBids) {
    SortedMap<String, Integer> bids = new TreeMap<>();
    allBids.forEach((row, times) -> bids.merge(column(row, 1), times, Integer::sum));
    return bids;
  }

  private static String column(String row, int index) {
    return row.split(",", -1)[index];
  }

  /** Lets the job read the remaining events, and end. */
  void releaseAll() throws IOException {
    release.releaseAll();
  }

  /** Returns the result of a query that Cairn has committed so far. */
  SortedMap<String, Integer> committed(int query) throws IOException {
    return CommittedRows.in(directory.resolve("cairn/q" + query));
  }

  /**
   * Runs the queries on Flink, and compares the result of each with what Cairn has committed. The
   * windows in processing time differ in each run, so only their sums for each bidder are compared.
   */
  void assertSameAsOnFlink() throws Exception {
    program(Optional.empty(), "flink").with(INTERVAL, "1 h").runOnFlink();
    assertAll(queries.stream().map(query -> () -> assertSameAsOnFlink(query)));
  }

  private void assertSameAsOnFlink(int query) throws IOException {
    boolean bySums = query == NexmarkSql.PROCESSING_TIME;
    SortedMap<String, Integer> expected = bySums ? bidsByBidder(onFlink(0)) : onFlink(query);
    SortedMap<String, Integer> actual = bySums ? countedBids() : committed(query);
    if (query == WINNING_BIDS) {
      assertEquals(Set.of(1), Set.copyOf(actual.values()), "how often a row of query 9 occurs");
      expected = winners(expected);
      actual = winners(actual);
    }
    assertFalse(expected.isEmpty(), "query " + query + " has no result, so it proves nothing");
    assertEquals(List.of(), differences(expected, actual), "rows that differ in query " + query);
    if (query == NexmarkSql.LOG_TO_FILES) {
      assertEquals(markers("flink/q" + query), markers("cairn/q" + query));
    }
    System.out.printf("query %d: %d rows as on Flink%n", query, expected.size());
  }

  /**
   * Keeps only the best bid of each auction. Flink also emits each bid that has led for a while,
   * and does not retract it. Which bids those are depends on their order of arrival.
   */
  private static SortedMap<String, Integer> winners(SortedMap<String, Integer> bids) {
    Comparator<String> bestFirst =
        Comparator.<String>comparingLong(row -> -Long.parseLong(column(row, PRICE_COLUMN)))
            .thenComparing(row -> column(row, PRICE_COLUMN + 1));
    Map<String, String> best = new HashMap<>();
    bids.keySet().forEach(row -> best.merge(column(row, 0), row, BinaryOperator.minBy(bestFirst)));
    SortedMap<String, Integer> winners = new TreeMap<>(bids);
    winners.keySet().retainAll(Set.copyOf(best.values()));
    return winners;
  }

  private SortedMap<String, Integer> onFlink(int query) throws IOException {
    return CommittedRows.in(directory.resolve("flink/q" + query));
  }

  /** Returns the files that mark the partitions of an output as complete. */
  private List<Path> markers(String output) throws IOException {
    Path root = directory.resolve(output);
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.endsWith("_SUCCESS"))
          .map(root::relativize)
          .sorted()
          .toList();
    }
  }

  /** Returns the first rows that Cairn has too often or too rarely, with the surplus of each. */
  private static List<Map.Entry<String, Integer>> differences(
      SortedMap<String, Integer> expected, SortedMap<String, Integer> actual) {
    SortedMap<String, Integer> surplus = new TreeMap<>(actual);
    expected.forEach((row, count) -> surplus.merge(row, -count, Integer::sum));
    return surplus.entrySet().stream().filter(row -> row.getValue() != 0).limit(10).toList();
  }
}
