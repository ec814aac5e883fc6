package io.cairn.agent.code;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the shutdown hooks of a job when its class loader is closed. If the hooks ran at the end of
 * the process, they could no longer load classes. Until then, they would also keep all classes of
 * the job in memory.
 *
 * <p>The JDK has no method that lists the hooks. So this class reads private fields, and does
 * nothing in a process that has not opened the package {@code java.lang}. Any thread may call it.
 */
final class ShutdownHooks {
  /** How long the hooks of one job may delay the closing of its class loader. */
  private static final Duration BOUND = Duration.ofSeconds(5);

  /** From this version of Java on, a thread keeps its {@link Runnable} in another object. */
  private static final int HAS_FIELD_HOLDER = 19;

  private ShutdownHooks() {}

  /** Removes the hooks whose code this loader has loaded, and runs them. */
  static void runThoseOf(ClassLoader loader) throws ReflectiveOperationException {
    if (!Thread.class.getModule().isOpen("java.lang", ShutdownHooks.class.getModule())) {
      return;
    }
    List<Thread> started = new ArrayList<>();
    for (Thread hook : registered()) {
      if ((isOf(loader, hook) || isOf(loader, taskOf(hook)))
          && Runtime.getRuntime().removeShutdownHook(hook)) {
        hook.setDaemon(true);
        hook.start();
        started.add(hook);
      }
    }
    long deadline = System.nanoTime() + BOUND.toNanos();
    try {
      for (Thread hook : started) {
        TimeUnit.NANOSECONDS.timedJoin(hook, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the registered hooks. The list is empty while the process shuts down, because the JDK
   * is running the hooks then.
   */
  private static List<Thread> registered() throws ReflectiveOperationException {
    Class<?> hooks = Class.forName("java.lang.ApplicationShutdownHooks");
    synchronized (hooks) {
      return read(hooks, "hooks", null) instanceof Map<?, ?> all
          ? all.keySet().stream().map(Thread.class::cast).toList()
          : List.of();
    }
  }

  static @Nullable Object taskOf(Thread thread) throws ReflectiveOperationException {
    if (Runtime.version().feature() < HAS_FIELD_HOLDER) {
      return read(Thread.class, "target", thread);
    }
    Object holder = read(Thread.class, "holder", thread);
    return holder == null ? null : read(holder.getClass(), "task", holder);
  }

  private static boolean isOf(ClassLoader loader, @Nullable Object code) {
    return code != null && code.getClass().getClassLoader() == loader;
  }

  static @Nullable Object read(Class<?> owner, String name, @Nullable Object instance)
      throws ReflectiveOperationException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(instance);
  }
}
