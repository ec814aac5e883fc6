package io.cairn.agent;

import io.cairn.api.BadRecordException;
import io.cairn.api.files.BrokenLineException;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Formats the stack trace that an agent reports with a failure. The coordinators keep 6 KiB of it.
 * This class has no side effects.
 */
public final class StackTraces {
  /** The room for all frames. It does not depend on the messages, so equal failures stay equal. */
  private static final int FRAME_CHARS = 4_000;

  /** The room for the classes and messages of an exception and its causes. */
  private static final int HEADER_CHARS = 1_800;

  /**
   * The exceptions whose causes quote a bad record. Those messages stay in the agent's log, and are
   * not written to the Raft log.
   */
  private static final Set<String> OF_BAD_RECORDS =
      Set.of(BrokenLineException.class.getName(), BadRecordException.class.getName());

  private StackTraces() {}

  /** Returns the trace in the format of the JDK, with the marks of {@link PrivateText}. */
  public static String marked(Thrown.ByJob thrown) {
    List<Thrown.ByJob> chain = new ArrayList<>();
    for (Thrown.ByJob at = thrown; at != null; at = at.copiedCause()) {
      chain.add(at);
    }
    int depth = Thrown.MAX_FRAMES;
    while (depth > 1 && String.join("", frames(chain, depth)).length() > FRAME_CHARS) {
      depth--;
    }
    List<String> frames = frames(chain, depth);
    StringBuilder trace = new StringBuilder();
    boolean withMessage = true;
    for (int i = 0; i < chain.size(); i++) {
      Thrown.ByJob at = chain.get(i);
      String message = withMessage ? at.reportedMessage() : "";
      String header = message.isEmpty() ? at.type() : at.type() + ": " + message;
      header = thrown.safePhrases().mark(VisibleText.of(header));
      header = PrivateText.cut(header, HEADER_CHARS / chain.size());
      // The cut may have removed the end of a private part, which would hide the frames.
      header = PrivateText.of(PrivateText.plain(header), PrivateText.publicRanges(header));
      trace.append(i == 0 ? "" : "\nCaused by: ").append(header).append(frames.get(i));
      withMessage &= !OF_BAD_RECORDS.contains(at.type());
    }
    return trace.toString();
  }

  /** Returns the lines of frames for each exception, without those of the enclosing exception. */
  private static List<String> frames(List<Thrown.ByJob> chain, int depth) {
    List<String> all = new ArrayList<>();
    StackTraceElement[] enclosing = {};
    for (Thrown.ByJob thrown : chain) {
      StackTraceElement[] frames = thrown.getStackTrace();
      int own = frames.length;
      for (int other = enclosing.length; own > 1 && other > 0; own--, other--) {
        if (!frames[own - 1].equals(enclosing[other - 1])) {
          break;
        }
      }
      int shown = Math.min(own, depth);
      StringBuilder lines = new StringBuilder();
      for (int i = 0; i < shown; i++) {
        lines.append("\n\tat ").append(VisibleText.of(OneLine.frame(frames[i])));
      }
      if (shown < frames.length) {
        lines.append("\n\t... ").append(frames.length - shown).append(" more");
      }
      all.add(lines.toString());
      enclosing = frames;
    }
    return all;
  }
}
