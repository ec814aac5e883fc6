package io.cairn.cli.chaos;

import io.cairn.api.Job;
import io.cairn.cli.wanted.JobSubmission;
import java.io.Closeable;
import java.util.Map;

/** The job that {@code cairn chaos} tests, first in this process and then on a cluster. */
interface TestedJob extends Closeable {
  /** Returns the job for the runs in this process. */
  Job job();

  /** Returns the submission for one run on the cluster. */
  JobSubmission submission(String name, Map<String, String> arguments, JobSubmission.Policy policy);
}
