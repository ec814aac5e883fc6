package io.cairn.chaos.gray;

import io.cairn.chaos.faults.Shell;
import io.cairn.chaos.faults.net.OwnNetwork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Drops the packets of chosen connections, in both directions. It marks a connection when a packet
 * leaves, because the sender is known only then. It drops packets when they arrive, because the
 * sender would otherwise get an error that no real network gives. This class is not thread-safe.
 */
final class Firewall {
  private int marks;

  /**
   * Begins to drop packets.
   *
   * @param connections expressions of nftables, each of which selects connections
   * @param aboveBytes the size up to which packets still pass
   */
  Injection drop(List<String> connections, int aboveBytes)
      throws IOException, InterruptedException {
    if (!OwnNetwork.isEntered()) {
      throw new IllegalStateException("firewall rules are only for the run's own network");
    }
    int mark = ++marks;
    String table = "inet gray" + mark;
    List<String> commands = new ArrayList<>();
    commands.add("add table " + table);
    commands.add("add chain " + table + " leaving { type filter hook output priority 0; }");
    commands.add("add chain " + table + " arriving { type filter hook input priority 0; }");
    for (String each : connections) {
      commands.add("add rule %s leaving %s ct mark set %d".formatted(table, each, mark));
    }
    commands.add(
        "add rule %s arriving ct mark %d meta length > %d counter drop"
            .formatted(table, mark, aboveBytes));
    Shell.run("nft", String.join("; ", commands));
    return new Injection(
        () -> !Shell.run("nft", "list table " + table).contains("counter packets 0 "),
        () -> Shell.run("nft", "delete table " + table));
  }
}
