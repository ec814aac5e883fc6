package io.cairn.agent.runtime;

/**
 * Passes {@link Orders} to the tasks of an attempt, which is one run of a job between restarts. Any
 * thread may call it, and it never blocks.
 */
@FunctionalInterface
public interface AttemptControl {
  void tell(Orders orders);
}
