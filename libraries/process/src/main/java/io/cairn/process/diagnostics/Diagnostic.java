package io.cairn.process.diagnostics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;

/**
 * What the leader can ask an agent about that agent's process. The answer is one of the records
 * here, as JSON. The names of the constants and of the components are part of the protocol.
 */
public enum Diagnostic {
  /** Asks for a thread dump, as a {@link Lines}. */
  THREADS,
  /** Asks for the process's recent log, as a {@link Lines}. */
  LOG,
  /** Asks for the page of metrics, as a {@link Lines}. */
  METRICS,
  /** Asks for the {@link Samples} of one job. */
  PROFILE,
  /** Asks for the use of the {@link Disk}. */
  DISK;

  /** The longest profile. Each task then has about 600 samples. */
  public static final int MAX_SECONDS = 30;

  /** The most content in an answer. With the escapes of JSON, it fits into a page of 1 MiB. */
  public static final int MAX_BYTES = 768 << 10;

  /** A text for people. */
  public record Lines(String text) {
    /** Keeps as many whole lines as fit into {@link #MAX_BYTES}, and says if some are left out. */
    public static Lines bounded(String text) {
      byte[] bytes = text.getBytes(UTF_8);
      if (bytes.length <= MAX_BYTES) {
        return new Lines(text);
      }
      String head = new String(bytes, 0, MAX_BYTES, UTF_8);
      return new Lines(
          head.substring(0, head.lastIndexOf('\n') + 1)
              + "# The rest is left out, because the text is too long.\n");
    }
  }

  /**
   * The sampled stacks of a job's tasks.
   *
   * @param taskSamples for each operator, how often the threads of its tasks were sampled
   */
  public record Samples(Map<String, Long> taskSamples, List<StackCounts.Counted> stacks) {}

  /**
   * The use of an agent's data directory.
   *
   * @param jobs the bytes of each job, by its id in decimal
   * @param otherBytes the size of all other files, which are mostly jars
   */
  public record Disk(Map<String, Long> jobs, long otherBytes, long freeBytes) {}
}
