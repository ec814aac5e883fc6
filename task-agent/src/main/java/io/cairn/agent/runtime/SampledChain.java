package io.cairn.agent.runtime;

import io.cairn.agent.task.Backlog;
import io.cairn.agent.task.NeighbourEdge;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskTimes;
import io.cairn.process.diagnostics.StackCounts;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An operator chain as a profile sees it. It says to which operator a stack belongs, and what the
 * thread was doing. This class is thread-safe.
 *
 * <p>A chain passes from one operator to the next far more quickly than a stack can be read. So the
 * stack itself names the operator, by the number of edges that it has crossed. The chain's own note
 * of its running task only decides between the branches of a chain.
 */
public final class SampledChain {
  /** The most frames that are read of a stack. */
  static final int MAX_FRAMES = 256;

  /** What a thread does. The names are part of the HTTP API. */
  enum State {
    RUNNABLE,
    WAITING,
    BLOCKED,
    IDLE,
    BACKPRESSURED,
    CALLING
  }

  private final TaskChain chain;
  private final TaskTimes times;
  private final Thread thread;
  private final Thread operatorThread;

  /** For each position in the chain, the number of edges between the first task and that one. */
  private final List<Integer> depths = new ArrayList<>();

  SampledChain(
      TaskChain chain, TaskChains shape, TaskTimes times, Thread thread, Thread operatorThread) {
    this.chain = chain;
    this.times = times;
    this.thread = thread;
    this.operatorThread = operatorThread;
    Map<Integer, Integer> byTask = new HashMap<>();
    for (TaskIdentity task : chain.tasks()) {
      int depth = byTask.getOrDefault(shape.caller(task), -1) + 1;
      byTask.put(task.task(), depth);
      depths.add(depth);
    }
  }

  List<String> operators() {
    return chain.tasks().stream().map(task -> task.node().id()).toList();
  }

  /**
   * Returns the ids of the chain's thread and of its operator's own thread, which may be the same.
   */
  @SuppressWarnings("deprecation") // Java 17 does not have the successor of getId.
  LongStream threadIds() {
    return LongStream.of(thread.getId(), operatorThread.getId());
  }

  /** Returns one sample from the threads' stacks by id, or nothing if the chain has ended. */
  Optional<StackCounts.Counted> sample(Map<Long, ThreadInfo> threads) {
    long[] ids = threadIds().toArray();
    ThreadInfo info = threads.get(ids[0]);
    if (info == null || info.getStackTrace().length == 0) {
      return Optional.empty();
    }
    if (info.getThreadState() == Thread.State.BLOCKED || isIn(info, ChainInbox.class, "await")) {
      info = threads.getOrDefault(ids[1], info);
    }
    List<String> frames = new ArrayList<>();
    int depth = 0;
    for (StackTraceElement frame : info.getStackTrace()) {
      if (is(frame, NeighbourEdge.class, "deliver")) {
        depth++;
      } else if (depth == 0 && !frame.getClassName().contains("/")) {
        // A hidden class has its address after a slash, and that differs between the agents.
        frames.add(frame.getClassName() + "." + frame.getMethodName());
      }
    }
    Collections.reverse(frames);
    String operator = chain.tasks().get(stage(info, depth)).node().id();
    return Optional.of(new StackCounts.Counted(operator, state(info).name(), frames, 1));
  }

  private int stage(ThreadInfo info, int depth) {
    int noted = times.inside();
    // Restored in-flight records enter the chain in its middle.
    boolean fromTheHead =
        info.getStackTrace().length < MAX_FRAMES && !isIn(info, Backlog.class, "read");
    return fromTheHead && depths.get(noted) != depth && depths.contains(depth)
        ? depths.indexOf(depth)
        : noted;
  }

  private State state(ThreadInfo info) {
    if (isIn(info, ChainInbox.class, "await")) {
      return chain.inbox().lastWait();
    }
    if (isIn(info, CreditSignal.class, "awaitMoreThan")) {
      return State.BACKPRESSURED;
    }
    return switch (info.getThreadState()) {
      case BLOCKED -> State.BLOCKED;
      case WAITING, TIMED_WAITING -> State.WAITING;
      default -> isInSystemCall(info.getStackTrace()) ? State.WAITING : State.RUNNABLE;
    };
  }

  /** The JVM calls a thread runnable while it waits for a socket or a file. */
  private static boolean isInSystemCall(StackTraceElement[] stack) {
    return stack.length > 0
        && stack[0].isNativeMethod()
        && Stream.of("sun.nio.", "java.net.", "java.io.")
            .anyMatch(stack[0].getClassName()::startsWith);
  }

  private static boolean isIn(ThreadInfo info, Class<?> type, String method) {
    return Stream.of(info.getStackTrace()).anyMatch(frame -> is(frame, type, method));
  }

  private static boolean is(StackTraceElement frame, Class<?> type, String method) {
    return frame.getMethodName().equals(method) && frame.getClassName().equals(type.getName());
  }
}
