package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.Refused;
import org.junit.jupiter.api.Test;

/** An agent with another blob store than the coordinators has no place in the cluster. */
class OtherStoreTest {
  private static String told(AgentHello hello, boolean claimed) {
    return AgentRegistration.otherStore(hello, "ours", () -> claimed)
        .map(Refused::getDetail)
        .orElse("");
  }

  private static AgentHello owner(String owner) {
    return AgentHello.newBuilder().setStoreOwner(owner).build();
  }

  @Test
  void theStoreOfAnotherClusterIsRefused() {
    assertTrue(told(owner("theirs"), false).contains("belongs to cluster 'theirs'"));
    assertEquals("", told(owner("ours"), true));
  }

  @Test
  void aStoreOfNobodyIsRefusedOnceOursHasAnOwner() {
    assertEquals("", told(owner(""), false), "a new cluster, whose store is claimed in a moment");
    assertTrue(told(owner(""), true).contains("has no owner"));
  }

  @Test
  void whoDoesNotKnowIsLetIn() {
    assertEquals("", told(AgentHello.getDefaultInstance(), true), "an older release, or no answer");
  }
}
