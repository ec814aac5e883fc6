package io.cairn.cli.demo;

import io.cairn.localcluster.LocalCluster;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryTail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows the history files of a local cluster, in which each coordinator and agent logs its
 * events.
 */
final class ClusterHistory {
  private final List<HistoryTail> tails;

  ClusterHistory(LocalCluster cluster) {
    this.tails =
        Stream.concat(cluster.coordinators().stream(), cluster.agents().stream())
            .map(id -> new HistoryTail(cluster.history(id)))
            .toList();
  }

  /**
   * Returns the events since the last call, sorted by time. The times are comparable because all
   * processes run on one machine.
   */
  List<HistoryEvent> poll() throws IOException {
    List<HistoryEvent> events = new ArrayList<>();
    for (HistoryTail tail : tails) {
      events.addAll(tail.poll());
    }
    events.sort(Comparator.comparingLong(HistoryEvent::at));
    return events;
  }
}
