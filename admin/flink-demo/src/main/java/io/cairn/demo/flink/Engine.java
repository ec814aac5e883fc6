package io.cairn.demo.flink;

import java.io.IOException;
import java.util.Optional;

/** A highly available cluster that runs the demo's job. Only one thread may use an instance. */
interface Engine {
  /** Starts the cluster's processes, and submits the job. */
  void start(DemoJob job) throws Exception;

  /** Sends SIGKILL to the leader. Returns false if the leader is not known at the moment. */
  boolean killLeader() throws Exception;

  /**
   * Asks the new leader whether a checkpoint that the old leader had begun has completed. The
   * result is empty if it cannot tell yet.
   */
  Optional<Boolean> hasCompleted(long checkpoint) throws Exception;

  /** Returns whether the job has read all its input and committed all its output. */
  boolean hasFinished() throws Exception;

  /** Throws if a process has ended that the demo has not killed. */
  void requireAlive() throws IOException;

  /** Says what state the job is in, for the message about a step that is missing. */
  String describedJob() throws Exception;
}
