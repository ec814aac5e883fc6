package io.cairn.agent.app;

import io.cairn.agent.Stacks;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks threads that are still running user code although their tasks have been stopped. Java
 * cannot kill such a thread. Each of them ran one operator chain, and holds one slot until it ends
 * or the agent is restarted. This class is thread-safe.
 */
final class StuckTasks {
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  void add(Collection<Thread> left) {
    threads.addAll(left);
  }

  /** Returns how many slots these threads hold now. */
  int count() {
    threads.removeIf(thread -> !thread.isAlive());
    return threads.size();
  }

  /** Returns the name and stack of one such thread, or an empty string if there is none. */
  String example() {
    return threads.stream()
        .filter(Thread::isAlive)
        .findFirst()
        .map(thread -> thread.getName() + " " + Stacks.inShort(thread))
        .orElse("");
  }
}
