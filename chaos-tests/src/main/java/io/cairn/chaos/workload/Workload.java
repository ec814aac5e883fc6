package io.cairn.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import java.util.List;
import java.util.Optional;

/** Work that the cluster does while faults strike. Of the thread that runs the rounds. */
public interface Workload {
  /** As people write it: {@code bank}. */
  String name();

  /** Begins; returns when it is under way. */
  void start(Site site) throws Exception;

  /** The jobs that it has in the cluster now. */
  List<ChaosJob> jobs();

  /** How much was done so far, in whatever unit; it only grows. */
  long progress();

  /** What must come of it as long as it is not ended; none: it has no output. */
  List<Flow> flows();

  /** Is given each answer of {@code GET /health}, on another thread; empty when none came. */
  default void health(long nowMillis, Optional<JsonNode> health) {}

  /** Ends it, which needs a healthy cluster, and says what it found. */
  List<Verdict> finish() throws Exception;
}
