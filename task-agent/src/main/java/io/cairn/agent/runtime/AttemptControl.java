package io.cairn.agent.runtime;

/** Where the tasks of an attempt are told what to do. Any thread; never waits. */
@FunctionalInterface
public interface AttemptControl {
  void tell(Orders orders);
}
