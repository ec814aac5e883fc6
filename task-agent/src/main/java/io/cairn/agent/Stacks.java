package io.cairn.agent;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the stack of a thread as human-readable text. */
public final class Stacks {
  /**
   * The number of frames in a short description. At about 80 characters each, they fit into the 512
   * bytes that the protocol allows for a failure reason.
   */
  private static final int SHORT_FRAMES = 4;

  /** So many frames take about 2 KB of each heartbeat. */
  private static final int ALARM_FRAMES = 20;

  private Stacks() {}

  /** Returns the innermost frames in one line, or an empty string if the thread has ended. */
  public static String inShort(Thread thread) {
    StackTraceElement[] frames = thread.getStackTrace();
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < Math.min(SHORT_FRAMES, frames.length); i++) {
      line.append(i == 0 ? "at " : " < ").append(frames[i]);
    }
    return line.toString();
  }

  /** Returns the whole stack, with one frame per line. */
  public static String inFull(Thread thread) {
    StringBuilder lines = new StringBuilder(thread.getName()).append(' ').append(thread.getState());
    for (StackTraceElement frame : thread.getStackTrace()) {
      lines.append("\n    at ").append(frame);
    }
    return lines.toString();
  }

  /** Returns the innermost frame of a job's code, or else the innermost of all. */
  public static String placeIn(StackTraceElement[] frames) {
    return Stream.concat(Stream.of(frames).filter(Stacks::isOfJob), Stream.of(frames))
        .findFirst()
        .map(Stacks::withoutLoader)
        .orElse("no method");
  }

  /** Returns whether the class loader of a job has loaded the frame's class. */
  public static boolean isOfJob(StackTraceElement frame) {
    return "job".equals(frame.getClassLoaderName());
  }

  /** Returns the innermost frames for an alarm, each after a line break. */
  public static String lines(StackTraceElement[] frames) {
    return Stream.of(frames)
        .limit(ALARM_FRAMES)
        .map(frame -> "\n    at " + withoutLoader(frame))
        .collect(Collectors.joining());
  }

  private static String withoutLoader(StackTraceElement frame) {
    return new StackTraceElement(
            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
        .toString();
  }
}
