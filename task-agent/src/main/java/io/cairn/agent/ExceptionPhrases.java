package io.cairn.agent;

import io.cairn.process.text.SafePhrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Decides what a viewer may see of the message of an exception. This class has no side effects.
 *
 * <ul>
 *   <li>Of an exception of a job or a library, a viewer sees only the class.
 *   <li>Of an exception of Cairn, a viewer sees the wording, but nothing that was inserted into it.
 *   <li>A viewer sees the whole message only if the lists below vouch for it.
 * </ul>
 */
final class ExceptionPhrases {
  /** The exceptions in which Cairn names states, files and positions, but quotes no record. */
  private static final Set<String> WITHOUT_VALUES =
      Set.of(
          "io.cairn.agent.code.DeploymentException",
          "io.cairn.agent.channel.ChannelException",
          "io.cairn.api.BadRecordException",
          "io.cairn.api.files.StoreAwayException",
          "io.cairn.api.outbox.LostMarkException",
          "io.cairn.encoding.format.NewerFormatException",
          "io.cairn.storage.state.value.IncompatibleStateException");

  /**
   * The code that handles records only as bytes or by their position, and calls no code of a job.
   * Whatever it throws has no values, even if it comes from a library.
   */
  private static final List<String> SEES_NO_VALUES =
      List.of(
          "io.cairn.agent.channel.",
          "io.cairn.agent.snapshot.",
          "io.cairn.api.BadRecords",
          "io.cairn.storage.blob.",
          "io.cairn.storage.snapshot.");

  /** This class hands the reason with which a job has rejected a record to {@code BadRecords}. */
  private static final String PASSES_ON_A_JOBS_TEXT = "io.cairn.agent.task.SideOutputs";

  /** A message is built by the method that throws it, or by one of its next callers. */
  private static final int WORDING_FRAMES = 3;

  /** So much of a cause's message is enough to find where another message quotes it. */
  private static final int QUOTE_CHARS = 8;

  private ExceptionPhrases() {}

  /** Returns the safe phrases of an exception and its causes. */
  static SafePhrases of(Thrown.ByJob thrown) {
    String line = thrown.line();
    List<String> names = new ArrayList<>(List.of(thrown.type(), thrown.shortType()));
    StackTraceElement[] frames = thrown.getStackTrace();
    if (frames.length > 0) {
      names.add(" at " + OneLine.frame(frames[0]));
    }
    if (hasNoValues(thrown)) {
      String safe = line.substring(0, endOfOwnText(thrown));
      names.add(safe.substring(Math.min(safe.length(), thrown.shortType().length() + 2)));
    }
    SafePhrases phrases = SafePhrases.of(names).plus(SafePhrases.ofClass(thrown.type()));
    if (isThrownByCairn(frames)) {
      for (StackTraceElement frame :
          Arrays.copyOf(frames, Math.min(frames.length, WORDING_FRAMES))) {
        phrases = phrases.plus(SafePhrases.ofClass(frame.getClassName()));
      }
    }
    Thrown.ByJob cause = thrown.copiedCause();
    return phrases.plus(cause == null ? SafePhrases.SYSTEM : cause.safePhrases());
  }

  private static boolean isThrownByCairn(StackTraceElement[] frames) {
    return frames.length > 0 && SafePhrases.isCairns(frames[0].getClassName());
  }

  private static boolean hasNoValues(Thrown.ByJob thrown) {
    StackTraceElement[] frames = thrown.getStackTrace();
    if (WITHOUT_VALUES.contains(thrown.type()) && isThrownByCairn(frames)) {
      return true;
    }
    int at = 0;
    while (at < frames.length && !SafePhrases.isCairns(frames[at].getClassName())) {
      at++;
    }
    int first = at;
    while (at < frames.length
        && SEES_NO_VALUES.stream().anyMatch(frames[at].getClassName()::startsWith)) {
      at++;
    }
    // A job that calls such code itself may have passed it a value, for example as a file's name.
    return at > first && (at == frames.length || isRuntime(frames[at].getClassName()));
  }

  private static boolean isRuntime(String className) {
    return (SafePhrases.isCairns(className) && !className.equals(PASSES_ON_A_JOBS_TEXT))
        || className.startsWith("java.");
  }

  /** Returns where the exception's line begins to quote a cause that may have values. */
  private static int endOfOwnText(Thrown.ByJob thrown) {
    String line = thrown.line();
    int end = line.length();
    for (Thrown.ByJob at = thrown.copiedCause(); at != null; at = at.copiedCause()) {
      String message = at.message();
      if (!message.isEmpty() && !hasNoValues(at)) {
        String beginning = message.substring(0, Math.min(message.length(), QUOTE_CHARS));
        int quote = line.indexOf(beginning, thrown.shortType().length());
        // A line that was shortened in its middle may have kept only the end of the quote.
        int gap = line.indexOf('…');
        end = Math.min(end, Math.min(quote < 0 ? end : quote, gap < 0 ? end : gap));
      }
    }
    return end;
  }
}
