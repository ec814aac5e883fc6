package io.cairn.agent.code;

import io.cairn.agent.OneLine;
import io.cairn.agent.Stacks;
import io.cairn.process.text.ShortLine;
import io.cairn.protocol.v1.CodeWarning;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the threads that a job has left running after its class loader was closed. They keep the
 * job's classes in memory, and may still write to its stores.
 *
 * <p>A thread inherits the context class loader from the thread that starts it. That alone does not
 * make it the job's, because a task may be the first to need a thread that the JDK or Hadoop's
 * client shares among all jobs. Only one thread may use an instance.
 */
public final class LeftThreads {
  /** A thread gets this long to end by itself. Stacks are also read only this often. */
  static final long GRACE_MILLIS = 10_000;

  /** Reading a stack pauses the JVM briefly, so only so many threads of a job are examined. */
  private static final int MOST_EXAMINED = 50;

  private static final int MOST_NAMED = 3;
  private static final int MAX_NAME_CHARS = 50;

  /** A thread with a closed loader. Its stack is null unless it has been found to be the job's. */
  private static final class Seen {
    private final long sinceMillis;
    private long examinedMillis;
    private @Nullable String stack;

    Seen(long nowMillis) {
      sinceMillis = nowMillis;
      examinedMillis = nowMillis;
    }
  }

  private final LongSupplier millis;
  private Map<Thread, Seen> seen = Map.of();

  /** Creates an instance with a monotonic clock. */
  public LeftThreads(LongSupplier millis) {
    this.millis = millis;
  }

  /** Returns one warning for each job that has left threads. */
  public List<CodeWarning> look() {
    long now = millis.getAsLong();
    Map<Thread, Seen> next = new HashMap<>();
    Map<Long, Integer> examined = new HashMap<>();
    Map<Long, List<Thread>> left = new TreeMap<>();
    for (Thread thread : allThreads()) {
      long job = closedJobOf(thread);
      if (job > 0 && examined.merge(job, 1, Integer::sum) <= MOST_EXAMINED) {
        Seen one = seen.getOrDefault(thread, new Seen(now));
        next.put(thread, one);
        if (now - one.examinedMillis >= GRACE_MILLIS) {
          StackTraceElement[] stack = thread.getStackTrace();
          one.examinedMillis = now;
          one.stack = worksForJob(thread, stack) ? Stacks.lines(stack) : null;
        }
        if (one.stack != null) {
          left.computeIfAbsent(job, any -> new ArrayList<>()).add(thread);
        }
      }
    }
    seen = next;
    return left.entrySet().stream().map(job -> warning(job.getKey(), job.getValue(), now)).toList();
  }

  /** The names of the threads are hidden from viewers, because the job's code has chosen them. */
  private CodeWarning warning(long job, List<Thread> threads, long now) {
    Seen first = Objects.requireNonNull(seen.get(threads.get(0)));
    String names =
        threads.stream()
            .limit(MOST_NAMED)
            .map(thread -> "'" + ShortLine.cut(OneLine.of(thread.getName()), MAX_NAME_CHARS) + "'")
            .collect(Collectors.joining(", "));
    String why =
        names
            + (threads.size() > MOST_NAMED ? " and others" : "")
            + " outlived the job's tasks"
            + first.stack;
    return CodeWarning.newBuilder()
        .setKind(CodeWarning.Kind.KIND_THREADS_LEFT)
        .setJobId(job)
        .setForMillis(now - first.sinceMillis)
        .setWhy(why)
        .addAllPublicRanges(List.of(names.length(), why.length()))
        .build();
  }

  private static Thread[] allThreads() {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread[] all = new Thread[2 * root.activeCount()];
    return Arrays.copyOf(all, root.enumerate(all));
  }

  /** Returns the id of the job whose closed loader the thread has, or else 0. */
  private static long closedJobOf(Thread thread) {
    for (ClassLoader at = thread.getContextClassLoader(); at != null; at = at.getParent()) {
      if (at instanceof JobClassLoader job) {
        return job.isClosed() ? job.jobId() : 0;
      }
    }
    return 0;
  }

  /** An idle thread of an executor or a timer has only the JDK's frames, so its owner decides. */
  private static boolean worksForJob(Thread thread, StackTraceElement[] stack) {
    if (Stream.of(stack).anyMatch(Stacks::isOfJob)) {
      return true;
    }
    // The shared threads are daemons, which those of the JDK's default factory are not.
    boolean plain =
        !thread.isDaemon() && Stream.of(stack).allMatch(frame -> frame.getModuleName() != null);
    try {
      if (thread.getClass().getName().equals("java.util.TimerThread")
          && field(field(thread, "queue"), "queue") instanceof Object[] tasks) {
        return plain || Stream.of(tasks).anyMatch(LeftThreads::isOfJob);
      }
      if (field(ShutdownHooks.taskOf(thread), "this$0") instanceof ThreadPoolExecutor pool) {
        boolean expires =
            pool.getQueue().isEmpty()
                && (pool.getCorePoolSize() == 0 || pool.allowsCoreThreadTimeOut());
        return !expires && (plain || isOfJob(pool.getThreadFactory()));
      }
      return plain;
    } catch (ReflectiveOperationException | InaccessibleObjectException otherKindOfThread) {
      return plain;
    }
  }

  private static @Nullable Object field(@Nullable Object owner, String name)
      throws ReflectiveOperationException {
    return owner == null ? null : ShutdownHooks.read(owner.getClass(), name, owner);
  }

  private static boolean isOfJob(@Nullable Object code) {
    return code != null && code.getClass().getClassLoader() instanceof JobClassLoader;
  }
}
