package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.bare.BareStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchedJobsTest {
  @Test
  void anInterestAndAnAnswerEndUnlessTheyAreRenewed() {
    AtomicLong nanos = new AtomicLong();
    WatchedJobs watched = new WatchedJobs(nanos::get);
    var source = watched.statisticsOf(7);
    assertEquals(List.of(), watched.ids());
    assertEquals(Optional.empty(), source.get());
    assertEquals(List.of(7L), watched.ids());

    BareStatistics answer = new BareStatistics("RUNNING", 1, "", Map.of());
    watched.heard(Map.of(7L, answer));
    assertEquals(Optional.of(answer), source.get());

    nanos.addAndGet(WatchedJobs.LIFETIME.toNanos() + 1);
    assertEquals(List.of(), watched.ids());
    assertEquals(Optional.empty(), source.get());
  }
}
