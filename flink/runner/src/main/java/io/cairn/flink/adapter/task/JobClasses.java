package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import org.apache.flink.util.UserCodeClassLoader;

/**
 * The job's class loader as Flink's operators see it. Connectors register release hooks to stop
 * what all their subtasks in a process share, such as a static thread pool. The loader survives a
 * restart, so the hooks run only when Cairn gives it up. This class is thread-safe.
 */
record JobClasses(ClassLoader asClassLoader, BareContext context) implements UserCodeClassLoader {
  @Override
  public void registerReleaseHookIfAbsent(String name, Runnable hook) {
    context.onRelease(name, hook);
  }
}
