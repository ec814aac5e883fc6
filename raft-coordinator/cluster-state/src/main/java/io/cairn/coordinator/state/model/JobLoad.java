package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.value.Field;
import java.util.List;

/**
 * One measurement of a job's load. Shares are in thousandths, and rates in records per 1,000
 * seconds, because the log holds no floating-point numbers.
 *
 * @param operators the load of each operator, in graph order
 * @param inputRate how fast all sources together have read
 * @param backpressured whether a task has waited for a downstream task for much of the time
 */
public record JobLoad(
    @Field(1) List<OfOperator> operators,
    @Field(2) long inputRate,
    @Field(3) boolean backpressured) {
  /** The whole of a share. */
  public static final int WHOLE = 1_000;

  /** Copies the list. */
  public JobLoad {
    operators = List.copyOf(operators);
  }

  /**
   * The load of one operator. Its tasks may share their threads with other operators.
   *
   * @param busiest the share of time in which its busiest thread was busy
   * @param instance the instance of the operator that runs on that thread
   * @param own the share of time that this operator itself took on that thread
   * @param mean the mean share of time in which its threads were busy
   * @param outputRate how fast all its tasks together have emitted
   * @param pressure for a source that knows its lag, the rate at which it should read as a share of
   *     the rate at which it does; otherwise 0
   */
  public record OfOperator(
      @Field(1) int busiest,
      @Field(2) int instance,
      @Field(3) int own,
      @Field(4) int mean,
      @Field(5) long outputRate,
      @Field(6) int pressure) {}

  void addTo(Hash64 hash) {
    for (OfOperator load : operators) {
      hash.add(load.busiest()).add(load.instance()).add(load.own()).add(load.mean());
      hash.add(load.outputRate()).add(load.pressure());
    }
    hash.add(operators.size()).add(inputRate).add(backpressured);
  }
}
