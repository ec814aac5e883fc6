package io.cairn.nexmark;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;

/**
 * A file to which the source and the sink of a measured job report. The measurement lasts from the
 * first event until the last sink has seen the end of its input, so it leaves out planning, and
 * starting and stopping the engine.
 *
 * <p>Each line is {@code begin MILLIS} or {@code end MILLIS ROWS CHECKSUM}. A line is appended with
 * one write, so any thread may report.
 *
 * @param file the path of the file, or an empty string if the job is not measured
 */
record RunMeter(String file) implements Serializable {
  static final ConfigOption<String> FILE =
      ConfigOptions.key("meter-file").stringType().defaultValue("");

  void begin() throws IOException {
    append("begin " + System.currentTimeMillis());
  }

  void end(Digest output) throws IOException {
    append("end " + System.currentTimeMillis() + " " + output.rows() + " " + output.sum());
  }

  private void append(String line) throws IOException {
    if (!file.isEmpty()) {
      Files.writeString(Path.of(file), line + "\n", StandardOpenOption.APPEND);
    }
  }
}
