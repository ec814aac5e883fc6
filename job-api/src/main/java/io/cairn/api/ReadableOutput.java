package io.cairn.api;

import java.util.List;

/**
 * A sink's destination whose content can be read back, such as a topic or a table. A connector
 * implements this interface in the supplier that it gives to {@link Stream#sink}.
 *
 * <p>Only the test tools {@code JobTrial} and {@code cairn chaos} call these methods, to check the
 * output of a job. For each run, the tools create a temporary destination next to the job's real
 * one. The job writes to the temporary destination, which is then read and removed.
 */
public interface ReadableOutput {
  /** Returns the name of the destination, as the job has given it. */
  String place();

  /**
   * Creates this destination without any records. This method fails if the destination exists.
   *
   * @param model the name of an existing destination. The new one gets the same columns or
   *     partitions.
   */
  void makeLike(String model) throws Exception;

  /** Returns the committed records of the destination, each as a text, in any order. */
  List<String> committed() throws Exception;

  /** Removes the destination. It is called only for one that {@link #makeLike} has created. */
  void remove() throws Exception;
}
