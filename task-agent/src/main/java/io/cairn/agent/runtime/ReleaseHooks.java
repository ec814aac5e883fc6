package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actions that jobs want to run when their class loader is no longer used, for example to stop
 * a static thread pool. A loader outlives the restarts of its job, and so do these actions. Jobs in
 * a test's process share one loader, so its users are counted. This class is thread-safe.
 */
public final class ReleaseHooks {
  private static final Logger log = LoggerFactory.getLogger(ReleaseHooks.class);

  private static final IdentityHashMap<ClassLoader, ReleaseHooks> IN_USE = new IdentityHashMap<>();

  private final Map<String, Runnable> hooks = new LinkedHashMap<>();
  private int users;

  private ReleaseHooks() {}

  /** Begins a use of a loader, which the returned action ends. */
  public static synchronized Runnable retain(ClassLoader loader) {
    IN_USE.computeIfAbsent(loader, any -> new ReleaseHooks()).users++;
    AtomicBoolean ended = new AtomicBoolean();
    return () -> {
      if (!ended.getAndSet(true)) {
        release(loader).forEach(ReleaseHooks::run);
      }
    };
  }

  /** Adds an action, unless its name is taken or nobody will release the loader. */
  static synchronized void add(ClassLoader loader, String name, Runnable hook) {
    ReleaseHooks known = IN_USE.get(loader);
    if (known != null) {
      known.hooks.putIfAbsent(name, hook);
    }
  }

  private static synchronized Map<String, Runnable> release(ClassLoader loader) {
    ReleaseHooks known = Objects.requireNonNull(IN_USE.get(loader));
    if (--known.users > 0) {
      return Map.of();
    }
    IN_USE.remove(loader);
    return known.hooks;
  }

  private static void run(String name, Runnable hook) {
    try {
      hook.run();
    } catch (Throwable e) { // Nothing is left to fail, and the other hooks must still run.
      log.warn("the release hook '{}' of a job has failed: {}", name, OneLine.of(e));
    }
  }
}
