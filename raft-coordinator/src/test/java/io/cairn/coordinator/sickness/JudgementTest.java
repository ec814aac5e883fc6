package io.cairn.coordinator.sickness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.Reading;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JudgementTest {
  private static final Reading WELL = Reading.HEALTHY;
  private static final Reading FAILING = Reading.failing(10_000, "refused");

  private static List<Evidence.Member> members(Reading... stores) {
    return IntStream.range(0, stores.length)
        .mapToObj(i -> new Evidence.Member("a" + (i + 1), Map.of(Symptom.STORE, stores[i])))
        .toList();
  }

  private static String judged(
      List<Evidence.Member> members, List<Evidence.Link> links, List<Evidence.Failures> failures) {
    return Judgement.of(
            new Evidence(members, links, failures, Reading.UNKNOWN, Judgement.PATIENCE_MILLIS))
        .stream()
        .map(one -> one.member() + " " + one.grade() + (one.job() == 0 ? "" : " for " + one.job()))
        .collect(Collectors.joining(", "));
  }

  private static String ofStores(Reading... stores) {
    return judged(members(stores), List.of(), List.of());
  }

  private static String ofLinks(String... pairs) {
    return judged(
        members(WELL, WELL, WELL),
        Arrays.stream(pairs)
            .map(pair -> new Evidence.Link("a" + pair.charAt(0), "a" + pair.charAt(1), 10_000, ""))
            .toList(),
        List.of());
  }

  private static String ofFailures(boolean cured, String... places) {
    return judged(
        members(WELL, WELL, WELL),
        List.of(),
        List.of(new Evidence.Failures(7, "count", List.of(places), false, cured)));
  }

  @Test
  void aTroubleIsSicknessOnceItHasLastedBesideHealthyPeers() {
    assertEquals("a1 DOUBTFUL", ofStores(Reading.failing(9_999, "refused"), WELL));
    assertEquals("a1 SICK", ofStores(FAILING, WELL));
  }

  @Test
  void nobodyIsSickWithoutHealthyPeers() {
    assertEquals("a1 SHARED", ofStores(FAILING));
    assertEquals("a1 SHARED", ofStores(FAILING, Reading.UNKNOWN));
    assertEquals("a1 SHARED, a2 SHARED, a3 SHARED", ofStores(FAILING, FAILING, FAILING, WELL));
  }

  @Test
  void afterAnOutageAMemberMayRecoverLaterThanItsPeersButNotMuchLater() {
    Reading still = Reading.failing(600_000, "refused");
    assertEquals("a1 SHARED", ofStores(still, new Reading(0, 0, 60_000, "")));
    assertEquals("a1 SICK", ofStores(still, new Reading(0, 0, 90_000, "")));
  }

  @Test
  void theCommonEndOfFailedLinksIsBlamedUnlessAllLinksFail() {
    assertEquals("a1 SICK", ofLinks("21", "31"));
    assertEquals("a2 SICK", ofLinks("12", "21"));
    assertEquals("a3 DOUBTFUL, a3 SHARED, a2 DOUBTFUL, a2 SHARED", ofLinks("12", "13", "23"));
  }

  @Test
  void failuresCountOnlyForTheirJobAndOnlyIfItRunsElsewhere() {
    assertEquals("", ofFailures(true, "a1"));
    assertEquals("a1 DOUBTFUL for 7", ofFailures(false, "a1", "a1"));
    assertEquals("a1 SICK for 7", ofFailures(true, "a1", "a1"));
    assertEquals("", ofFailures(true, "a3", "a2", "a2", "a1", "a1"));
  }
}
