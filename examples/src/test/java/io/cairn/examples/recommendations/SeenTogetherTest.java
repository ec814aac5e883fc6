package io.cairn.examples.recommendations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.examples.recommendations.SeenTogether.Pair;
import io.cairn.examples.recommendations.SeenTogether.Recommendation;
import io.cairn.formats.JsonLines;
import io.cairn.formats.Records;
import io.cairn.local.LocalJob;
import io.cairn.testing.OperatorRun;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SeenTogetherTest {
  private static final int VISITS = 5_000;

  @TempDir Path directory;

  @Test
  void aNewPageMakesPairsWithAllThatWereSeen() throws Exception {
    try (var history =
        OperatorRun.ofKeyed(SeenTogether.History::new, Visit::visitor, Serializers.string())) {
      history.process(new Visit("ann", "a"), new Visit("bob", "x"), new Visit("ann", "b"));
      history.rescale(3);
      history.process(new Visit("ann", "b"), new Visit("ann", "c"));
      assertEquals(
          List.of(
              new Pair("b", "a"),
              new Pair("a", "b"),
              new Pair("c", "a"),
              new Pair("a", "c"),
              new Pair("c", "b"),
              new Pair("b", "c")),
          history.emitted());
    }
  }

  @Test
  void theLastRecommendationsAreThoseOfTheWholeHistory() throws Exception {
    LocalJob.run(
        new SeenTogether(),
        Map.of("visits", String.valueOf(VISITS), "output", directory.toString()));

    Map<String, Recommendation> newest = new TreeMap<>();
    for (Recommendation one :
        Records.in(directory.resolve("committed"), JsonLines.of(Recommendation.class))) {
      newest.merge(one.page(), one, (a, b) -> a.pairs() > b.pairs() ? a : b);
    }
    Map<String, List<String>> found = new TreeMap<>();
    newest.forEach((page, recommendation) -> found.put(page, recommendation.others()));
    assertEquals(expected(), found);
    assertTrue(
        found.get("topic-1/page-0").stream().allMatch(other -> other.startsWith("topic-1/")),
        "visitors mostly read on one topic");
  }

  private static Map<String, List<String>> expected() {
    Map<String, TreeSet<String>> visitors = new HashMap<>();
    for (long number = 0; number < VISITS; number++) {
      Visit visit = Visit.ofNumber(number);
      visitors.computeIfAbsent(visit.visitor(), any -> new TreeSet<>()).add(visit.page());
    }
    Map<String, Map<String, Integer>> counts = new TreeMap<>();
    for (TreeSet<String> pages : visitors.values()) {
      for (String page : pages) {
        for (String other : pages) {
          if (!page.equals(other)) {
            counts.computeIfAbsent(page, any -> new TreeMap<>()).merge(other, 1, Integer::sum);
          }
        }
      }
    }
    Map<String, List<String>> best = new TreeMap<>();
    counts.forEach(
        (page, others) ->
            best.put(
                page,
                others.keySet().stream()
                    .sorted(
                        Comparator.comparing((String other) -> -others.get(other))
                            .thenComparing(other -> other))
                    .limit(3)
                    .toList()));
    return best;
  }
}
