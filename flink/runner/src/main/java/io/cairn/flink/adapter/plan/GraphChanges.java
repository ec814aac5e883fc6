package io.cairn.flink.adapter.plan;

import java.lang.reflect.Field;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.ChainingStrategy;
import org.apache.flink.streaming.api.operators.StreamOperatorFactory;
import org.apache.flink.streaming.runtime.operators.sink.CommitterOperatorFactory;

/**
 * Makes the few changes that a graph needs on Cairn. None of them affects a result or an operator's
 * id.
 */
final class GraphChanges {
  private GraphChanges() {}

  static void apply(StreamGraph graph, boolean takesCheckpoints) {
    for (StreamNode node : graph.getStreamNodes()) {
      StreamOperatorFactory<?> factory = node.getOperatorFactory();
      // A task on Cairn is either a source or reads edges. Flink's ids disregard a source that is
      // chained into an operator of several inputs, so that source can get a task of its own.
      if (factory.getChainingStrategy() == ChainingStrategy.HEAD_WITH_SOURCES
          && node.getInEdges().size() > 1) {
        factory.setChainingStrategy(ChainingStrategy.HEAD);
      }
      if (takesCheckpoints && factory instanceof CommitterOperatorFactory<?> committer) {
        waitForCheckpoints(committer);
      }
    }
  }

  /**
   * Tells a committer that checkpoints are enabled, even if they are only Cairn's default ones.
   * Otherwise the committer would commit at the end of its input, before the last checkpoint, and a
   * restart would commit the same records again. Flink copies the setting into a private field when
   * it builds the graph.
   */
  private static void waitForCheckpoints(CommitterOperatorFactory<?> committer) {
    try {
      Field enabled = CommitterOperatorFactory.class.getDeclaredField("isCheckpointingEnabled");
      enabled.setAccessible(true);
      enabled.setBoolean(committer, true);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Flink has another kind of committer", e);
    }
  }
}
