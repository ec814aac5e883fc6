package io.cairn.flink.adapter.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.junit.jupiter.api.Test;

final class CairnIdsTest {
  private static final String SALTED = "Calc(select=[CONCAT(_UTF-16LE'salt\nmore', id) AS h])";

  private static String id(String name, Optional<String> uid, FormerChains former) {
    var operator = new ChainedOperator(new OperatorID(0, 0), Optional.empty(), uid, name);
    return CairnIds.vertexId(List.of(operator), former);
  }

  private static String id(String name) {
    return id(name, Optional.empty(), FormerChains.NONE);
  }

  @Test
  void anIdHasNoLiteralOfAPlan() {
    assertEquals("calc-00000000", id(SALTED));
    assertEquals("source-values-00000000", id("Source: Values(tuples=[[{ 4711 }]])"));
  }

  @Test
  void otherNamesAndUidsAreUsedWhole() {
    assertEquals("calc-00000000", id("Calc[7]"));
    assertEquals("window-tumbling-60-00000000", id("Window(Tumbling(60))"));
    assertEquals("top-n-5-00000000", id(SALTED, Optional.of("top(n=[5])"), FormerChains.NONE));
  }

  @Test
  void aJobKeepsTheIdUnderWhichAnEarlierReleaseHasStoredItsState() {
    String stored = "calc-select-concat-utf-16-le-salt-more-i-00000000";
    FormerChains former = new FormerChains(Map.of(stored, 128));
    assertEquals(stored, id(SALTED, Optional.empty(), former));
    assertEquals("calc-00000000", id(SALTED.replace("salt", "pepper"), Optional.empty(), former));
  }
}
