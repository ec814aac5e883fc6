package io.cairn.simulation;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What lies between processes: delays, re-ordering between messages, loss and partitions. */
final class Network {
  private final World world;
  final Reigns reigns;
  private final Map<String, RaftNode> nodes = new TreeMap<>();
  private final Map<String, World.Life> lives = new TreeMap<>();
  private final Set<String> cut = new HashSet<>();

  /** In some runs the coordinators are far apart: much is decided before the last is applied. */
  private final long distance;

  Network(World world) {
    this.world = world;
    this.reigns = new Reigns(world);
    this.distance = world.chance(0.25) ? world.delay(5 * World.MILLI, 40 * World.MILLI) : 0;
  }

  void join(RaftNode node, World.Life life) {
    nodes.put(node.id, node);
    lives.put(node.id, life);
  }

  void cut(String a, String b) {
    cut.add(a + "-" + b);
    cut.add(b + "-" + a);
  }

  void heal() {
    cut.clear();
  }

  boolean isCut(String a, String b) {
    return cut.contains(a + "-" + b);
  }

  /** Whether that process runs, be it paused or cut off. */
  boolean isAlive(String id) {
    World.Life life = lives.get(id);
    return life != null && !life.isOver();
  }

  /** What becomes of a connection from one to the other. */
  ProbeResult probe(String from, String to) {
    if (isCut(from, to)) {
      return ProbeResult.SILENT;
    }
    return isAlive(to) ? ProbeResult.ACCEPTS : ProbeResult.REFUSES;
  }

  /** The kernel hangs up for a process that has died. */
  void died(String id) {
    for (String other : nodes.keySet()) {
      if (!other.equals(id) && !isCut(id, other)) {
        deliver(world.delay(100, 20 * World.MILLI), other, RaftNode::connectionLost);
      }
    }
  }

  /** A message between coordinators: may be late, lost or reordered; its receiver may be new. */
  void to(String from, String to, Consumer<RaftNode> message) {
    if (isCut(from, to)) {
      return;
    }
    if (world.chance(0.002)) {
      world.count("fault: raft message lost");
      return;
    }
    if (world.chance(0.0005)) {
      world.count("fault: raft connection breaks");
      deliver(world.delay(100, 5 * World.MILLI), to, RaftNode::connectionLost);
      deliver(world.delay(100, 5 * World.MILLI), from, RaftNode::connectionLost);
    }
    long delay = distance + world.delay(100, 2 * World.MILLI);
    if (world.chance(0.005)) {
      delay += world.delay(0, 250 * World.MILLI);
      world.count("fault: raft message late");
    }
    deliver(delay, to, message);
    if (world.chance(0.002)) {
      world.count("fault: raft message twice");
      deliver(delay + world.delay(0, 50 * World.MILLI), to, message);
    }
  }

  private void deliver(long delay, String to, Consumer<RaftNode> message) {
    World.Life life = lives.get(to);
    if (life != null && !life.isOver()) {
      world.after(delay, life, () -> message.accept(nodes.get(to)));
    }
  }
}
