package io.cairn.process.health;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

/**
 * Notes when the threads of one component begin and end each task, so that {@link EssentialThreads}
 * can tell a thread that is stuck from one that is idle or has a long queue. This class is
 * thread-safe. It reads no clock, and takes no lock after a thread's first task.
 */
public final class ThreadWork {
  /** The number of the task of a thread that has none. */
  static final long IDLE = 0;

  private final Map<Thread, Tasks> threads = new ConcurrentHashMap<>();

  /** The tasks of one thread. Only that thread changes them. */
  private static final class Tasks {
    private int depth;
    private long count;
    private volatile long current = IDLE;
  }

  /** Notes that the calling thread begins a task. A task within a task counts as progress. */
  public void begin() {
    Tasks own = own();
    own.depth++;
    own.current = ++own.count;
  }

  /** Notes that the calling thread has ended the task that it began last. */
  public void end() {
    Tasks own = own();
    own.current = --own.depth == 0 ? IDLE : ++own.count;
  }

  /** Notes that the calling thread has made progress within a long task. */
  public void advance() {
    begin();
    end();
  }

  /** Runs a task on the calling thread. */
  public void run(Runnable task) {
    begin();
    try {
      task.run();
    } finally {
      end();
    }
  }

  /** Returns an executor with a fixed number of threads, whose tasks are noted here. */
  public ExecutorService pool(int size, ThreadFactory factory) {
    return new ThreadPoolExecutor(
        size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory) {
      @Override
      public void execute(Runnable task) {
        super.execute(() -> run(task));
      }
    };
  }

  /** Returns callbacks for a library that owns the thread. Each call of them counts as a task. */
  public <T> T around(Class<T> type, T callbacks) {
    InvocationHandler noting =
        (proxy, method, arguments) -> {
          begin();
          try {
            return method.invoke(callbacks, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          } finally {
            end();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, noting));
  }

  /** Passes each living thread and the number of its current task to the reader. */
  void read(ObjLongConsumer<Thread> reader) {
    threads.keySet().removeIf(thread -> !thread.isAlive());
    threads.forEach((thread, tasks) -> reader.accept(thread, tasks.current));
  }

  private Tasks own() {
    Thread thread = Thread.currentThread();
    Tasks known = threads.get(thread);
    return known != null ? known : threads.computeIfAbsent(thread, first -> new Tasks());
  }
}
