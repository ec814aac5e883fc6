package io.cairn.agent.session;

import com.google.protobuf.MessageLite;
import io.cairn.process.Release;
import io.cairn.protocol.v1.AgentHeartbeat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the content of heartbeats. Whatever only informs the leader is left out if it cannot be
 * collected or does not fit, so that it never costs the agent its session.
 *
 * <p>Only the session's thread may use this class.
 */
final class HeartbeatContent {
  private static final Logger log = LoggerFactory.getLogger(HeartbeatContent.class);

  /** A message of more than 4 MiB closes its connection. The sender still adds a few numbers. */
  private static final int MAX_BYTES = (4 << 20) - 1_024;

  /** The tag of an entry takes at most two bytes, and its length at most four. */
  private static final int ENTRY_HEADER_BYTES = 6;

  /** The parts that have had their warning, and have not been complete since. */
  private final Set<String> warned = new HashSet<>();

  private long freeBytes;

  /** Returns the next heartbeat. The parts that matter most get their room first. */
  AgentHeartbeat.Builder collect(SessionListener agent, long term) {
    AgentHeartbeat essential =
        AgentHeartbeat.newBuilder()
            .addAllHosted(agent.hosted())
            .addAllUnfenced(agent.unfenced())
            .addAllKept(agent.kept())
            .addAllWatchedJobs(agent.watchedJobs())
            .setStuckTasks(agent.stuckTasks())
            .setDiskFull(agent.diskFull())
            .setMemoryShortage(agent.memoryShortage())
            .setProbes(agent.probes())
            .setInspects(true)
            .setRelease(Release.name())
            .build();
    freeBytes = (long) MAX_BYTES - essential.getSerializedSize();
    return essential.toBuilder()
        .addAllCopies(optional("copies of state", agent::copies))
        .addAllFailedLinks(optional("failed connections", agent::failedLinks))
        .addAllCodeWarnings(optional("warnings about jobs", agent::codeWarnings))
        .addAllProgress(optional("progress of uploads", agent::progress))
        .addAllAligning(optional("progress of barriers", agent::aligning))
        .addAllPlans(optional("answers about jars", agent::answers))
        .addAllClientAnswers(optional("answers to clients", agent::clientAnswers))
        .addAllKeys(optional("answers about keys", agent::keyAnswers))
        .addAllActivity(optional("metrics of tasks", agent::activity))
        .addAllLines(optional("log lines", () -> agent.lines(term)))
        .addAllTaps(optional("samples of taps", agent::samples));
  }

  private <T extends MessageLite> List<T> optional(String part, Supplier<List<T>> source) {
    List<T> entries;
    try {
      entries = source.get();
    } catch (RuntimeException failure) {
      if (warned.add(part)) {
        log.warn("the heartbeat lacks the {}, which cannot be collected", part, failure);
      }
      return List.of();
    }
    List<T> fitting = new ArrayList<>();
    for (T entry : entries) {
      long bytes = (long) ENTRY_HEADER_BYTES + entry.getSerializedSize();
      if (bytes <= freeBytes) {
        freeBytes -= bytes;
        fitting.add(entry);
      }
    }
    if (fitting.size() == entries.size()) {
      warned.remove(part);
    } else if (warned.add(part)) {
      log.warn("the heartbeat is full, and lacks some of the {}", part);
    }
    return fitting;
  }
}
