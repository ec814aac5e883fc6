package io.cairn.agent.channel;

import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Tests the links to a bounded number of other agents, so that its cost does not depend on the size
 * of the cluster. These are the few peers that the leader has named, and, in turn, the agents to
 * which a task's connection has failed. Only the event loop of the outgoing connections may call
 * {@link #round}.
 */
final class LinkProbes {
  /** The most links that are tested at once. */
  static final int MOST = 8;

  private final FailedLinks failed;
  private final BiFunction<DataAddress, FrameHandler, Channel> connector;
  private final Map<DataAddress, LinkProbe> probes = new HashMap<>();
  private volatile List<DataAddress> peers = List.of();

  LinkProbes(FailedLinks failed, BiFunction<DataAddress, FrameHandler, Channel> connector) {
    this.failed = failed;
    this.connector = connector;
  }

  void peers(List<DataAddress> named) {
    peers = named;
  }

  void round() {
    peers.forEach(failed::wanted);
    for (Map.Entry<DataAddress, LinkProbe> entry : probes.entrySet()) {
      if (peers.contains(entry.getKey()) || entry.getValue().waits()) {
        entry.getValue().round();
      } else {
        entry.getValue().close();
      }
    }
    probes.values().removeIf(LinkProbe::isOver);
    peers.forEach(this::begin);
    failed.toTest().forEach(this::begin);
  }

  private void begin(DataAddress to) {
    if (probes.size() < MOST && !probes.containsKey(to)) {
      LinkProbe probe = new LinkProbe(failure -> failed.tested(to, failure));
      probes.put(to, probe);
      probe.uses(connector.apply(to, probe));
    }
  }
}
