package io.cairn.coordinator.state.graph;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;

/**
 * An edge of a job's graph, along which records flow from one operator to another. Two operators
 * may be connected by several edges.
 *
 * @param from the id of the sending operator
 * @param to the id of the receiving operator
 * @param partitioning how the records are distributed over the receiver's tasks
 * @param unchained whether the user has turned operator chaining off for this forward edge, so that
 *     the two operators run in separate threads
 * @param side the name of the side output at which the edge begins, or an empty string for the main
 *     output
 */
public record Edge(
    @Field(1) String from,
    @Field(2) String to,
    @Field(3) Partitioning partitioning,
    @Field(value = 4, level = SinceLevel.CHAIN_SLOTS, feature = "an edge that is not chained")
        boolean unchained,
    @Field(value = 5, level = SinceLevel.CHAIN_SLOTS, feature = "the name of a side output")
        String side) {
  /** How the receiving task of a record is chosen. */
  public enum Partitioning implements Coded {
    /** Task i sends to task i. Both operators have the same parallelism. */
    FORWARD,
    /** The key group of the record's key determines the receiving task. */
    HASH,
    /** Records are distributed round robin. */
    REBALANCE
  }

  /** Checks the length of the side output's name. */
  public Edge {
    Text.name("the name of a side output", side);
  }

  /** Creates an edge that begins at the main output and allows chaining. */
  public Edge(String from, String to, Partitioning partitioning) {
    this(from, to, partitioning, false, "");
  }

  /**
   * Adds the edge to a hash. The fields that later releases introduced are hashed only if they are
   * set, so that the hashes of old edges do not change.
   */
  public void addTo(Hash64 hash) {
    hash.add(from).add(to).add(partitioning.code());
    if (unchained) {
      hash.add("unchained");
    }
    if (!side.isEmpty()) {
      hash.add("side").add(side);
    }
  }
}
