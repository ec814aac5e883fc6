package io.cairn.trial;

import java.util.List;
import java.util.Map;

/**
 * Reads the output that a job has committed, as a consumer of that output would see it. Pass an
 * implementation to {@link JobTrial#committedBy} if the trial cannot read the job's output by
 * itself.
 */
@FunctionalInterface
public interface CommittedRecords {

  /**
   * Returns the committed records of one run. The trial calls this method after the run has ended.
   *
   * @param arguments the job's arguments in that run, which say where its output is
   * @return one string for each record, in any order
   */
  List<String> read(Map<String, String> arguments) throws Exception;
}
