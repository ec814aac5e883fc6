package io.cairn.flink.connectors;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.api.common.functions.RichMapFunction;
import org.apache.flink.streaming.api.datastream.DataStream;

/** Appends to each line the subtask and the attempt that have processed it, such as "1/0". */
final class Attempts extends RichMapFunction<String, String> {
  private static final long serialVersionUID = 1;

  static DataStream<String> appended(DataStream<String> lines) {
    return lines.map(new Attempts());
  }

  static Set<String> in(List<String> lines) {
    return lines.stream().map(line -> line.replaceFirst(".*,", "")).collect(Collectors.toSet());
  }

  @Override
  public String map(String line) {
    TaskInfo task = getRuntimeContext().getTaskInfo();
    return line + "," + task.getIndexOfThisSubtask() + "/" + task.getAttemptNumber();
  }
}
