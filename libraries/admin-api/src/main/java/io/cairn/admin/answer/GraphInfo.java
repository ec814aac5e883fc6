package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The graph of a job, as it is submitted and as {@code POST /plans} returns it.
 *
 * @param keyGroups the number of key groups; 0 in a submission selects the cluster's default
 * @param beginsAgain whether only savepoints hold the state of a job that starts without state
 */
public record GraphInfo(
    List<Operator> operators,
    List<Edge> edges,
    @JsonInclude(NON_DEFAULT) int keyGroups,
    @JsonInclude(NON_DEFAULT) boolean beginsAgain) {
  /** Creates the graph of a job whose checkpoints hold its state. */
  public GraphInfo(List<Operator> operators, List<Edge> edges, int keyGroups) {
    this(operators, edges, keyGroups, false);
  }

  /** Returns a copy with other operators. */
  public GraphInfo withOperators(List<Operator> others) {
    return new GraphInfo(others, edges, keyGroups, beginsAgain);
  }

  /**
   * An operator.
   *
   * @param kind SOURCE, TRANSFORM or SINK
   * @param fixed whether a rescale must keep its parallelism
   * @param maxParallelism the highest parallelism at which its code can run, or 0 for no limit
   * @param slotGroup a number above 0 if it shares slots with the other operators of that number
   * @param assignsState whether the job's tasks find their state in an older version themselves
   * @param outlivesOthers whether its task keeps running while failover regions restart
   * @param description a title for people, followed by any lines of details; it may be empty
   */
  public record Operator(
      String id,
      String kind,
      int parallelism,
      @JsonInclude(NON_DEFAULT) boolean fixed,
      @JsonInclude(NON_DEFAULT) int maxParallelism,
      @JsonInclude(NON_DEFAULT) int slotGroup,
      @JsonInclude(NON_DEFAULT) boolean assignsState,
      @JsonInclude(NON_DEFAULT) boolean outlivesOthers,
      @JsonInclude(NON_EMPTY) String description) {
    /** Creates an operator of Cairn's own API. */
    public Operator(String id, String kind, int parallelism, boolean fixed, int maxParallelism) {
      this(id, kind, parallelism, fixed, maxParallelism, 0, false, false, "");
    }

    /** Returns a copy with another parallelism. */
    public Operator withParallelism(int tasks) {
      return new Operator(
          id,
          kind,
          tasks,
          fixed,
          maxParallelism,
          slotGroup,
          assignsState,
          outlivesOthers,
          description);
    }
  }

  /**
   * An edge between two operators.
   *
   * @param partitioning FORWARD, HASH or REBALANCE
   * @param unchained whether operator chaining is turned off for this forward edge
   * @param side the side output at which the edge begins; empty for the main output
   */
  public record Edge(
      String from,
      String to,
      String partitioning,
      @JsonInclude(NON_DEFAULT) boolean unchained,
      @JsonInclude(NON_EMPTY) String side) {}
}
