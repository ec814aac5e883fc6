package io.cairn.coordinator.leader.agents;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.state.value.Text;
import io.cairn.storage.blob.StoreWarning;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The warnings about stores in the agents' recent heartbeats. Many agents report the same DataNode,
 * so each warning is kept once. This class is thread-safe.
 */
public final class StoreWarnings {
  /** A warning ends when no heartbeat has repeated it for this long. */
  private static final long FORGET_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** No more alarms than this are shown. */
  private static final int MOST = 100;

  private static final int MAX_BYTES = 300;

  private record Heard(ReplicaInfo.Degradation warning, long nanos) {}

  private final LongSupplier nanoClock;
  private final Map<String, Heard> heard = new TreeMap<>();

  public StoreWarnings(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Notes a warning of an agent. */
  public synchronized void put(StoreWarning reported) {
    ReplicaInfo.Degradation warning = bounded(reported);
    String key = warning.subject() + " " + warning.what();
    if (heard.size() < MOST || heard.containsKey(key)) {
      heard.put(key, new Heard(warning, nanoClock.getAsLong()));
    }
  }

  /** Returns the agents' warnings after the given ones of this process. */
  public synchronized List<ReplicaInfo.Degradation> with(List<StoreWarning> own) {
    heard.values().removeIf(one -> nanoClock.getAsLong() - one.nanos() >= FORGET_NANOS);
    return Stream.concat(
            own.stream().map(StoreWarnings::bounded), heard.values().stream().map(Heard::warning))
        .toList();
  }

  private static ReplicaInfo.Degradation bounded(StoreWarning warning) {
    return new ReplicaInfo.Degradation(
        Text.cut(warning.subject(), MAX_BYTES),
        Text.cut(warning.what(), MAX_BYTES),
        Text.cut(warning.why(), MAX_BYTES),
        Text.cut(warning.next(), MAX_BYTES));
  }
}
