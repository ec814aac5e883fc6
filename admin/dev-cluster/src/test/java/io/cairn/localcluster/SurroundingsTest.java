package io.cairn.localcluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.localcluster.Surroundings.Address;
import io.cairn.process.HostPort;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Addresses of a local cluster's processes, and how their configurations tell them. */
final class SurroundingsTest {
  private static final Path DATA = Path.of("/data");

  private static NodeConfigs.Member member(String id, String bind, String advertised) {
    List<Address> addresses =
        List.of(21_001, 21_002, 21_003).stream()
            .map(port -> new Address(new HostPort(bind, port), new HostPort(advertised, port)))
            .toList();
    return NodeConfigs.Member.of(id, addresses);
  }

  @Test
  void onLoopbackNoPortIsGivenTwiceAndTheOthersCallItAsItListens() throws Exception {
    Surroundings loopback = Surroundings.loopback();
    Set<Address> given = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      given.addAll(loopback.ofCoordinator("c" + i));
    }
    assertEquals(60, given.size());
    given.forEach(each -> assertEquals(each.bind(), each.advertised()));
    String yaml = NodeConfigs.coordinator(member("c1", "h", "h"), List.of(), DATA, "file:///s");
    assertFalse(yaml.contains("bind:"), yaml);
  }

  @Test
  void whoListensElsewhereThanTheOthersCallItIsToldBoth() {
    NodeConfigs.Member self = member("c1", "127.0.50.1", "127.0.51.1");
    String yaml = NodeConfigs.coordinator(self, List.of(self), DATA, "file:///s");
    assertTrue(yaml.contains("    raft: \"127.0.51.1:21001\""), yaml);
    assertTrue(yaml.contains("bind:\n  raft: \"127.0.50.1:21001\""), yaml);
    assertTrue(yaml.contains("  admin: \"127.0.50.1:21003\""), yaml);

    NodeConfigs.Worker agent = new NodeConfigs.Worker("a1", self.raft(), 0, 8);
    String config = NodeConfigs.agent(agent, List.of(self), DATA, "file:///s");
    assertTrue(config.contains("  bind: \"127.0.50.1:21001\""), config);
    assertTrue(config.contains("  advertisedHost: \"127.0.51.1\""), config);
    assertTrue(config.contains("coordinators:\n  - \"127.0.51.1:21002\""), config);
  }
}
