package io.cairn.agent;

/** Formats the stack of a thread as human-readable text. */
public final class Stacks {
  /**
   * The number of frames in a short description. At about 80 characters each, they fit into the 512
   * bytes that the protocol allows for a failure reason.
   */
  private static final int SHORT_FRAMES = 4;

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
}
