package io.cairn.trial;

import java.util.List;
import java.util.Map;

/** Reads what a job has committed, as others can see it. */
@FunctionalInterface
public interface CommittedRecords {

  /**
   * Called when a run has ended.
   *
   * @param arguments those of the run: they say where its output is
   * @return a text for each record, in any order
   */
  List<String> read(Map<String, String> arguments) throws Exception;
}
