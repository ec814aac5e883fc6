package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReservedStartsTest {
  private static final long DELAY_MILLIS = 3_600_000;

  private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
  private final List<Long> begunInTerms = new ArrayList<>();
  private long nowNanos;

  @AfterEach
  void stop() {
    thread.shutdownNow();
  }

  private static JobView view(long term) {
    return JobView.newBuilder()
        .setJobId(1)
        .setTerm(term)
        .addRunning(
            RunningCheckpoint.newBuilder().setCheckpointId(7).setBeginAfterMillis(DELAY_MILLIS))
        .build();
  }

  private void take(JobView view) {
    if (!view.getRunning(0).hasBeginAfterMillis()) {
      begunInTerms.add(view.getTerm());
    }
  }

  @Test
  void aNewLeaderTakesOverTheTimerOfAReservedCheckpoint() {
    thread.setRemoveOnCancelPolicy(true);
    ReservedStarts starts = new ReservedStarts(thread, () -> nowNanos, this::take);
    starts.view(view(2));
    assertEquals(1, thread.getQueue().size());

    starts.sessionBegan();
    assertEquals(0, thread.getQueue().size(), "no view of the former term is passed on");

    nowNanos += TimeUnit.MILLISECONDS.toNanos(DELAY_MILLIS);
    starts.view(view(3));
    assertEquals(List.of(3L), begunInTerms, "the delay counts from the first view");
  }
}
