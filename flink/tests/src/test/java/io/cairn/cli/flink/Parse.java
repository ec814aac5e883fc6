package io.cairn.cli.flink;

import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;

/** Parses numbers, and adds them up in an accumulator. */
final class Parse extends RichMapFunction<String, Long> {
  private static final long serialVersionUID = 1L;

  /** A text that is parsed before the first record. */
  private final String first;

  Parse(String first) {
    this.first = first;
  }

  @Override
  public void open(OpenContext context) {
    var unused = map(first);
  }

  @Override
  public Long map(String text) {
    long number = Long.parseLong(text);
    getRuntimeContext().getLongCounter("sum").add(number);
    return number;
  }
}
