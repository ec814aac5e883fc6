package io.cairn.coordinator.replication.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import io.cairn.process.Patience;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuccessionTest {
  private final LeaderWatch watch =
      new LeaderWatch(new Patience(Duration.ofMillis(300), Patience.LONGEST), 0, 0);
  private final Succession succession = watch.succession();

  private void hear(long term, long nanos) {
    var unused = watch.heard(term, nanos);
    succession.led(term, nanos);
  }

  @Test
  void theGapBeginsAtTheLastSignOfTheLeaderThatTheLogRecords() {
    hear(3, 10);
    assertEquals(new Succession.End("stopped answering", 90), succession.end(3, watch, 100));
    hear(4, 94);
    assertEquals(90, succession.end(3, watch, 100).agoNanos());
    assertEquals(6, succession.end(4, watch, 100).agoNanos());
  }

  @Test
  void aReplicaThatHasSeenOnlyAnUnrecordedLeaderLeavesTheGapToTheLog() {
    hear(4, 94);
    assertNull(succession.end(3, watch, 100));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHandoverSaysWhetherTheLeaderLackedAgentsWhateverItsWords(boolean lacks) {
    Succession former = new Succession();
    former.announce("for a reason", lacks, 5);
    hear(3, 10);
    TimeoutNowRequest request =
        TimeoutNowRequest.newBuilder()
            .setGroupId("g")
            .setServerId("s")
            .setPeerId("p")
            .setTerm(3)
            .build();
    succession.asked(former.explained(request, 20), 20);
    assertEquals(
        new Succession.End("handed over for a reason", 80, lacks), succession.end(3, watch, 100));
  }
}
