package io.cairn.api;

import java.util.List;

/**
 * A place outside that a sink writes to, such as a topic or a table, and that can be read back. A
 * connector implements it in what it gives to {@link Stream#sink}. Then {@code JobTrial} and {@code
 * cairn chaos} can judge the jobs that use it: they let each run write to a new place beside the
 * job's own, read that, and remove it. Nothing else calls these methods.
 */
public interface ReadableOutput {
  /** Its name, as the job has given it. */
  String place();

  /**
   * Makes the place, empty. It fails if the place is there.
   *
   * @param model the name of one that is there, whose columns or partitions it gets
   */
  void makeLike(String model) throws Exception;

  /** What others can read there: a text for each record, in any order. */
  List<String> committed() throws Exception;

  /** Removes the place; called only for one that {@link #makeLike} has made. */
  void remove() throws Exception;
}
