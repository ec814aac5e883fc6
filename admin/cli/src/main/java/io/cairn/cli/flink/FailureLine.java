package io.cairn.cli.flink;

import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;

/**
 * Turns a failure of Flink or of the user's program into one line. Flink wraps a failure many
 * times, and its messages may list a table's options or all keywords of SQL.
 */
final class FailureLine {
  /**
   * The most causes that are examined, in case they form a cycle. Flink's exceptions have fewer
   * than ten causes.
   */
  private static final int MAX_CAUSES = 30;

  /** The length at which a message is cut off. A longer message is a list or generated code. */
  private static final int MAX_MESSAGE_LENGTH = 500;

  /** Matches a message that consists only of a position in a SQL file, as {@code FILE:LINE}. */
  private static final Pattern PLACE = Pattern.compile(".*:[0-9]+");

  private static final Pattern SAYS_NOTHING =
      Pattern.compile("Failed to execute (sql|job .*)|Fail to wait execution finish|");

  private FailureLine() {}

  /** Returns the exception that ends the command. */
  static CliException of(Throwable failure) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable t = failure; t != null && chain.size() < MAX_CAUSES; t = t.getCause()) {
      chain.add(t);
    }
    String first = String.valueOf(failure.getMessage());
    boolean inScript = failure instanceof JobDefinitionException && PLACE.matcher(first).matches();
    String place = inScript ? first + ": " : "";
    List<Throwable> causes = chain.subList(inScript ? 1 : 0, chain.size());
    for (Throwable cause : causes) {
      // Cairn's own messages are complete. That of a failed job is beside the job's own exception.
      if (ownOf(cause) instanceof CliException known) {
        return new CliException(known.exitCode(), place + known.getMessage(), failure);
      } else if (cause instanceof JobDefinitionException) {
        return new CliException(ExitCode.USAGE, place + cause.getMessage(), failure);
      } else if (cause.getClass().getSimpleName().equals("JobCancellationException")) {
        return new CliException(ExitCode.FAILED, place + cause.getMessage(), failure);
      }
    }
    String text = join(causes);
    return inScript && !causes.isEmpty()
        ? new CliException(ExitCode.USAGE, place + text + wayOut(chain, ""), failure)
        : new CliException(
            inScript ? ExitCode.USAGE : ExitCode.FAILED,
            (inScript ? first : text) + wayOut(chain, "; run again with --stacktrace to see where"),
            failure);
  }

  private static Throwable ownOf(Throwable link) {
    return Arrays.stream(link.getSuppressed())
        .filter(CliException.class::isInstance)
        .findFirst()
        .orElse(link);
  }

  /** Joins the messages from the outermost one on, and leaves out those that only repeat. */
  private static String join(List<Throwable> chain) {
    List<String> parts = new ArrayList<>();
    for (Throwable link : chain) {
      String part = message(link);
      boolean wrapper =
          link instanceof ExecutionException || link instanceof InvocationTargetException;
      if (!wrapper
          && !SAYS_NOTHING.matcher(part).matches()
          && parts.stream().noneMatch(earlier -> earlier.contains(part))) {
        parts.add(part);
      }
    }
    return String.join(": ", parts);
  }

  private static String message(Throwable link) {
    String message = link.getMessage();
    // The messages of Flink and of file systems are sentences. Other messages are clear only
    // together with the name of the exception's class.
    boolean sentence =
        link.getClass().getName().startsWith("org.apache.") || link.getClass() == IOException.class;
    String text =
        (sentence && message != null ? message : link.toString())
            .replaceFirst(
                "(?s)\\s*(Table options are|Was expecting one of|Supported options):.*", "")
            .replaceAll("\\s+", " ")
            .replace("SQL validation failed. ", "")
            .strip()
            .replaceFirst("\\.$", "");
    return text.length() > MAX_MESSAGE_LENGTH ? text.substring(0, MAX_MESSAGE_LENGTH) + "…" : text;
  }

  private static String wayOut(List<Throwable> chain, String otherwise) {
    for (Throwable link : chain) {
      if (link instanceof ClassNotFoundException
          || String.valueOf(link.getMessage()).startsWith("Could not find any factory")) {
        return "; give the jar that has it with --library";
      }
    }
    return otherwise;
  }
}
