package io.cairn.api;

/**
 * A source or a sink that can check whether it would work, before its job is touched. {@code cairn
 * job apply} and {@code cairn job upgrade} run the check on an agent, while the old version of the
 * job is still running.
 *
 * <p>The check runs on an instance of its own, which is neither opened nor closed. A source or sink
 * without this interface is not checked, because its {@code open} might disturb the running
 * version.
 */
public interface Preflight {

  /**
   * Checks that the external system can be reached, accepts the job's login, and has what the job
   * needs, such as a topic or a column. The method must leave that system as it was, must release
   * what it acquires, and should return within a few seconds.
   *
   * @param context that of the operator's first task. It holds the operator state of the job's
   *     newest checkpoint, and changes to that state are discarded.
   * @throws Exception with a message that names the problem and the remedy, but no password
   */
  void preflight(TaskContext context) throws Exception;
}
