package io.cairn.benchmarks.nexmark;

import static io.cairn.benchmarks.sqlcluster.LargeSizes.EVENTS;
import static io.cairn.benchmarks.sqlcluster.LargeSizes.HEAP_MIB;
import static io.cairn.benchmarks.sqlcluster.LargeSizes.STATE_MIB;

import io.cairn.agent.snapshot.Directories;
import io.cairn.benchmarks.nexmark.SqlResults.Run;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.MemoryLimit;
import io.cairn.benchmarks.report.Target;
import io.cairn.benchmarks.report.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The measurement of {@code bin/bench nexmark --sql --large}. Each run has a new process, and only
 * one process exists at a time.
 */
final class LargeSqlState {
  private static final int WARMUP_EVENTS = 100_000;
  private static final String CAIRN = "cairn";

  private final @Nullable Long events;
  private final long perSecond;
  private final Duration longest;
  private long stateBytes;

  /**
   * Creates an instance.
   *
   * @param events the number for every query, or null for the usual ones
   * @param longest the time after which a run of Flink counts as if it had ended
   */
  LargeSqlState(@Nullable Long events, long perSecond, Duration longest) {
    this.events = events;
    this.perSecond = perSecond;
    this.longest = longest;
  }

  /** Measures the queries, or the usual ones if the list is empty. */
  void measure(List<Integer> chosen, Path work, BenchReport report) throws IOException {
    report.setting("the page cache is limited", MemoryLimit.isPossible());
    System.out.println("query engine  thousand events/s: wall  processor  checkpoints  state, MB");
    List<Double> logarithms = new ArrayList<>();
    for (int query : chosen.isEmpty() ? EVENTS.keySet() : chosen) {
      long count =
          events != null ? events : EVENTS.getOrDefault(query, Collections.min(EVENTS.values()));
      Map<String, Double> rates = new TreeMap<>();
      Set<String> outputs = new HashSet<>();
      for (String engine : List.of(CAIRN, "rocksdb", "forst")) {
        Optional<Run> run = run(engine, query, count, work);
        rates.put(engine, run.map(Run::perSecond).orElse((double) count / longest.toSeconds()));
        run.ifPresent(ended -> outputs.add(ended.output()));
        System.out.println(line(query, engine, rates.get(engine), run));
      }
      if (outputs.size() > 1 && !SqlComparison.NOT_REPEATABLE.contains(query)) {
        throw new IllegalStateException("the results of query " + query + " differ: " + outputs);
      }
      report.detail("q" + query, Map.copyOf(rates));
      double own = Objects.requireNonNull(rates.remove(CAIRN));
      logarithms.add(Math.log(own / Collections.max(rates.values())));
    }
    double mean = logarithms.stream().mapToDouble(one -> one).average().orElse(Double.NaN);
    report.metric("speedOverTheBetterOnDisk", Math.exp(mean), Target.atLeast(3));
  }

  /** Returns nothing if Flink has not ended in time. */
  private Optional<Run> run(String engine, int query, long count, Path work) throws IOException {
    boolean isCairn = engine.equals(CAIRN);
    Path own = Files.createDirectory(work.resolve(engine + query));
    List<String> command =
        new ArrayList<>(Contender.sql(isCairn ? "frocksdbjni" : "rocksdbjni", HEAP_MIB, own));
    for (String property : List.of("memoryBytes", "objectBytes")) {
      command.add(1, "-Dcairn.state.%s=%d".formatted(property, (long) STATE_MIB << 20));
    }
    command.addAll(List.of(engine, "taskmanager.memory.managed.size=" + STATE_MIB + "m"));
    MemoryLimit limit = null;
    try (Worker worker = new Worker(command, work.resolve(engine + query + ".log"))) {
      var unused = worker.ask(query + " " + WARMUP_EVENTS + " " + perSecond);
      limit = new MemoryLimit(worker.pid());
      String request = query + " " + count + " " + perSecond;
      Optional<String> answer =
          isCairn ? Optional.of(worker.ask(request)) : worker.askWithin(request, longest);
      stateBytes = isCairn ? Long.parseLong(worker.ask("state")) : 0;
      return answer.map(ran -> Run.parse(count, ran));
    } finally {
      if (limit != null) {
        limit.close();
      }
      Directories.delete(own);
    }
  }

  private String line(int query, String engine, double rate, Optional<Run> run) {
    String begin = String.format(Locale.ROOT, "q%-4d %-7s %23.0f", query, engine, rate / 1e3);
    return begin
        + run.map(
                ended ->
                    String.format(
                        Locale.ROOT,
                        " %10.0f %12d %10s",
                        ended.perProcessorSecond() / 1e3,
                        ended.checkpoints(),
                        stateBytes == 0 ? "" : stateBytes / 1_000_000))
            .orElse(" at most; the run was ended");
  }
}
