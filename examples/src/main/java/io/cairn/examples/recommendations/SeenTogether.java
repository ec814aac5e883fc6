package io.cairn.examples.recommendations;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Keys;
import io.cairn.api.MapState;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.formats.JsonLines;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * An example of map state. For each page, the job recommends the three other pages that most of its
 * visitors have also seen. It writes a recommendation whenever it changes, and once more at the end
 * of the input.
 *
 * <p>The argument {@code output} is a directory for the recommendations, in JSON Lines. The
 * argument {@code visits} is the number of visits, and {@code perSecond} limits their rate; for
 * both, 0 means no limit. The visits are {@linkplain Visit#ofNumber generated}. To use real ones,
 * replace the source.
 */
public final class SeenTogether implements Job {
  private static final long MOST = 1_000_000_000_000L;
  private static final int MOST_PER_SECOND = 1_000_000;
  private static final int BEST = 3;

  /** Two pages that one visitor has seen. */
  record Pair(String page, String other) {}

  /**
   * The pages to recommend to the visitors of a page.
   *
   * @param pairs the number of pairs that the recommendation is based on, which grows with each
   *     update
   * @param others the recommended pages, the best first
   */
  public record Recommendation(String page, long pairs, List<String> others) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    long visits = arguments.integer("visits", 0, MOST, 0);
    double perSecond = arguments.integer("perSecond", 0, MOST_PER_SECOND, 0);
    job.parallelism(2)
        .source(
            "visits", () -> new GeneratorSource<>(Visit::ofNumber, visits, perSecond), Visit.class)
        .keyBy(Visit::visitor, String.class)
        .process("histories", History::new, Pair.class)
        .keyBy(Pair::page, String.class)
        .process("counts", Counts::new, Recommendation.class)
        .sink(
            "recommendations",
            1,
            () -> new TransactionalFileSink<>(output, JsonLines.of(Recommendation.class)));
  }

  /**
   * Remembers the pages that each visitor has seen. It pairs a new page with each earlier one, in
   * both directions.
   */
  static final class History implements KeyedOperator<String, Visit, Pair> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private MapState<String, Boolean> seen;

    @Override
    public void open(KeyedContext context) {
      seen = context.map("seen", String.class, Boolean.class);
    }

    @Override
    public void process(String visitor, Visit visit, Output<Pair> out) throws Exception {
      if (seen.get(visit.page()) != null) {
        return;
      }
      List<String> others = new ArrayList<>();
      seen.forEach((page, yes) -> others.add(page));
      for (String other : others) {
        out.emit(new Pair(visit.page(), other));
        out.emit(new Pair(other, visit.page()));
      }
      seen.put(visit.page(), true);
    }
  }

  /** Counts, for each page, how many of its visitors have seen each other page. */
  static final class Counts implements KeyedOperator<String, Pair, Recommendation> {
    @SuppressWarnings("NullAway.Init") // open sets it before any other call
    private MapState<String, Long> counts;

    @SuppressWarnings("NullAway.Init")
    private ValueState<Recommendation> newest;

    @Override
    public void open(KeyedContext context) {
      counts = context.map("counts", String.class, Long.class);
      newest = context.value("newest", Recommendation.class);
    }

    @Override
    public void process(String page, Pair pair, Output<Recommendation> out) throws Exception {
      Long before = counts.get(pair.other());
      counts.put(pair.other(), before == null ? 1 : before + 1);
      Recommendation last = newest.getOr(new Recommendation(page, 0, List.of()));
      Recommendation now = new Recommendation(page, last.pairs() + 1, best());
      newest.put(now);
      if (!now.others().equals(last.others())) {
        out.emit(now);
      }
    }

    private List<String> best() {
      List<Map.Entry<String, Long>> all = new ArrayList<>();
      counts.forEach((other, count) -> all.add(Map.entry(other, count)));
      return all.stream()
          .sorted(
              Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                  .thenComparing(Map.Entry.comparingByKey()))
          .limit(BEST)
          .map(Map.Entry::getKey)
          .toList();
    }

    @Override
    public void endOfInput(Keys<String> pages, Output<Recommendation> out) throws Exception {
      pages.forEach(
          "newest", page -> out.emit(newest.getOr(new Recommendation(page, 0, List.of()))));
    }
  }
}
