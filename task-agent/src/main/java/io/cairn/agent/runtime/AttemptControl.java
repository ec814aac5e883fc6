package io.cairn.agent.runtime;

/**
 * Passes {@link Orders} to the tasks of an attempt. Any thread may call it, and it never blocks.
 */
@FunctionalInterface
public interface AttemptControl {
  void tell(Orders orders);
}
