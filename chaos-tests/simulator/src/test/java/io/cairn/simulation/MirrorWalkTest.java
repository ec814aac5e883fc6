package io.cairn.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class MirrorWalkTest {

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void aRestoreGetsTheRightBytesHoweverOutdatedTheLocalCopiesAre() {
    Map<String, Integer> counts = new TreeMap<>();
    assertNull(
        MirrorWalk.firstFailure(
            Simulate.FIRST_SEED, Boolean.getBoolean("cairn.full") ? 500 : 3, counts));
    assertEquals(Set.of("mirrored file damaged", "restore uses local files"), counts.keySet());
  }
}
