package io.cairn.benchmarks.flink;

import org.apache.flink.api.common.functions.AggregateFunction;

/** A Flink aggregate function that counts records. */
final class Count implements AggregateFunction<Long, Long, Long> {
  private static final long serialVersionUID = 1L;

  @Override
  public Long createAccumulator() {
    return 0L;
  }

  @Override
  public Long add(Long record, Long known) {
    return known + 1;
  }

  @Override
  public Long getResult(Long known) {
    return known;
  }

  @Override
  public Long merge(Long one, Long other) {
    return one + other;
  }
}
