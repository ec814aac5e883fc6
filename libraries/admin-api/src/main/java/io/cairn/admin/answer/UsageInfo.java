package io.cairn.admin.answer;

import java.util.List;
import java.util.SortedMap;

/**
 * The answer of {@code GET /usage}. Sizes are the lengths of files, without a store's replication.
 *
 * @param storeBytes the size of all jobs' files, jars and libraries in the blob store
 * @param codeBytes the part of that size that jars and libraries take, each counted once
 * @param jobs at most 1,000 jobs, the largest first
 * @param missing the registered agents that did not answer
 */
public record UsageInfo(
    long storeBytes, long codeBytes, List<Job> jobs, List<Disk> agents, List<String> missing) {
  /**
   * The files of one job.
   *
   * @param name empty if the cluster has forgotten the job
   * @param codeBytes the jars and libraries of all its versions, which other jobs may share
   * @param diskBytes the size of its state, local snapshots and copies, by agent
   */
  public record Job(
      long id,
      String name,
      long checkpointBytes,
      long savepointBytes,
      long codeBytes,
      SortedMap<String, Long> diskBytes) {
    /** Returns the size of the job's files on all agents. */
    public long allDiskBytes() {
      return diskBytes.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /**
   * The data directory of an agent.
   *
   * @param otherBytes the files that belong to no single job, which are mostly jars
   */
  public record Disk(String agent, long jobBytes, long otherBytes, long freeBytes) {}
}
