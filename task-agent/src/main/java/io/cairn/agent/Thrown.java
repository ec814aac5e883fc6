package io.cairn.agent;

import io.cairn.api.files.BrokenLineException;
import io.cairn.process.text.Advice;
import io.cairn.process.text.SafePhrases;
import io.cairn.process.text.ShortLine;
import io.cairn.process.text.UrlPasswords;
import io.cairn.process.threads.Daemons;
import io.cairn.storage.blob.StoreTrouble;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Safely inspects an exception that a job's code has thrown. The exception's class is user code
 * too, so asking for its message or cause may throw, loop or never return. That must not keep the
 * agent from reporting the failure. So the exception is queried on a separate thread, for at most
 * one second. Any thread may call this class.
 */
public final class Thrown {
  private static final long ANSWER_MILLIS = 1_000;
  private static final int MAX_CAUSES = 8;
  static final int MAX_FRAMES = 50;

  /** The limits for the rest of a message. A database's error has about four short lines. */
  private static final int MAX_FURTHER_LINES = 10;

  private static final int MAX_FURTHER_CHARS = 500;

  /** Matches a stack frame inside a message, where Hadoop puts the traces of its servers. */
  private static final Pattern FRAME = Pattern.compile("at \\S+\\(.*\\)");

  private Thrown() {}

  /**
   * A copy of a job's exception for the log. It has a bounded size and contains no code of the job.
   */
  public static final class ByJob extends Exception implements SafePhrases.Source {
    private static final long serialVersionUID = 1L;

    private final String type;
    private final String shortType;
    private final @Nullable String withoutValues;
    private final String furtherLines;
    private final transient SafePhrases safePhrases;
    private final @Nullable StoreTrouble trouble;

    private ByJob(Throwable original, @Nullable ByJob cause) {
      super(OneLine.of(original), cause, false, true);
      StackTraceElement[] frames = framesOf(original);
      setStackTrace(Arrays.copyOf(frames, Math.min(frames.length, MAX_FRAMES)));
      type = original.getClass().getName();
      trouble =
          StoreTrouble.of(original)
              .or(() -> StoreTrouble.behindS3Message(line()))
              .or(() -> StoreTrouble.behindHdfsMessage(line()))
              .or(() -> cause == null ? Optional.empty() : cause.storeTrouble())
              .orElse(null);
      shortType = nameOf(original);
      furtherLines = message().isEmpty() ? "" : furtherLinesOf(original);
      withoutValues =
          original instanceof BrokenLineException broken
              ? OneLine.of(broken.withoutValues())
              : null;
      safePhrases =
          ExceptionPhrases.of(this)
              .plus(SafePhrases.of(withoutValues == null ? List.of() : List.of(withoutValues)));
    }

    /** Returns what a viewer may see of the messages of this exception and its causes. */
    @Override
    public SafePhrases safePhrases() {
      return safePhrases;
    }

    /**
     * Returns the trouble of a store behind this exception or one of its causes. Cairn's own
     * clients mark it. A client that a job has brought along is known only by the form of its
     * messages.
     */
    public Optional<StoreTrouble> storeTrouble() {
      return Optional.ofNullable(trouble);
    }

    /** Returns the original's class and message, as {@link OneLine} gives them. */
    public String line() {
      return String.valueOf(getMessage());
    }

    /**
     * Returns whether the class or the first line of this exception or of a cause has this text. A
     * framework may pass on only the text of an error.
     */
    public boolean mentions(String text) {
      ByJob cause = copiedCause();
      return type.contains(text)
          || line().contains(text)
          || (cause != null && cause.mentions(text));
    }

    String type() {
      return type;
    }

    String shortType() {
      return shortType;
    }

    /** Returns the first line of the original's message, or an empty string. */
    public String message() {
      return line().startsWith(shortType + ": ") ? line().substring(shortType.length() + 2) : "";
    }

    /** Returns the message for the coordinators, which leaves out the content of a bad line. */
    String reportedMessage() {
      return withoutValues == null ? message() + furtherLines : withoutValues;
    }

    @Nullable ByJob copiedCause() {
      return (ByJob) getCause();
    }
  }

  /** Returns the lines of a message after the first one, each with a line break before it. */
  private static String furtherLinesOf(Throwable thrown) {
    String message;
    try {
      message = String.valueOf(messageOf(thrown));
    } catch (Unanswered e) {
      return "";
    }
    // The first line already ends with the advice.
    String lines =
        Advice.in(message)
            .map(Advice::failure)
            .orElse(message)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .skip(1)
            .takeWhile(line -> !FRAME.matcher(line).matches())
            .limit(MAX_FURTHER_LINES)
            .map(line -> "\n" + line)
            .collect(Collectors.joining());
    return ShortLine.cut(UrlPasswords.hide(lines), MAX_FURTHER_CHARS);
  }

  /** Returns a copy of the exception and of as many of its causes as can be obtained. */
  public static ByJob copyOf(Throwable thrown) {
    List<Throwable> chain = chainOf(thrown);
    ByJob copy = null;
    for (int i = chain.size() - 1; i >= 0; i--) {
      copy = new ByJob(chain.get(i), copy);
    }
    return copy == null ? new ByJob(thrown, null) : copy;
  }

  /** Returns whether the exception or one of its causes is of this class. */
  public static boolean isCausedBy(Throwable thrown, Class<? extends Throwable> kind) {
    return chainOf(thrown).stream().anyMatch(kind::isInstance);
  }

  /**
   * Returns the exception and its causes, outermost first. The list always contains the exception
   * itself.
   */
  private static List<Throwable> chainOf(Throwable thrown) {
    Callable<List<Throwable>> follow =
        () -> {
          List<Throwable> chain = new ArrayList<>();
          for (Throwable at = thrown; at != null && chain.size() < MAX_CAUSES; at = at.getCause()) {
            chain.add(at);
          }
          return chain;
        };
    try {
      List<Throwable> chain = ask(follow);
      return chain == null ? List.of(thrown) : chain;
    } catch (Unanswered e) {
      return List.of(thrown);
    }
  }

  /**
   * Returns the exception's stack frames, innermost first, or an empty array if they cannot be
   * obtained.
   */
  static StackTraceElement[] framesOf(Throwable thrown) {
    try {
      StackTraceElement[] frames = ask(thrown::getStackTrace);
      return frames == null ? new StackTraceElement[0] : frames;
    } catch (Unanswered e) {
      return new StackTraceElement[0];
    }
  }

  /**
   * Returns the exception's message.
   *
   * @throws Unanswered if the message cannot be obtained
   */
  static @Nullable String messageOf(Throwable thrown) throws Unanswered {
    return hasPlainMessage(thrown) ? thrown.getMessage() : ask(thrown::getMessage);
  }

  /**
   * Returns whether {@code getMessage} is the JDK's implementation, as it nearly always is. Then no
   * user code runs, and no extra thread is needed.
   */
  private static boolean hasPlainMessage(Throwable thrown) {
    try {
      ClassLoader by =
          thrown.getClass().getMethod("getMessage").getDeclaringClass().getClassLoader();
      return by == null || by.equals(ClassLoader.getPlatformClassLoader());
      // the exception's class cannot be fully loaded
    } catch (ReflectiveOperationException | LinkageError e) {
      return false;
    }
  }

  /** Thrown if a method of the job's exception fails or does not return in time. */
  static final class Unanswered extends Exception {
    private static final long serialVersionUID = 1L;

    private Unanswered(String why) {
      super(why);
    }
  }

  /**
   * One call of a method of the job's exception. A future cannot be used for this: if the call
   * threw another exception, the future would ask that exception for its message, and so run user
   * code.
   */
  private static final class Question<T> implements Runnable {
    private final Callable<T> question;
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile @Nullable T answer;
    private volatile String trouble = "";

    Question(Callable<T> question) {
      this.question = question;
    }

    @Override
    public void run() {
      try {
        answer = question.call();
      } catch (Throwable e) { // user code may throw anything
        trouble = nameOf(e);
      } finally {
        over.countDown();
      }
    }
  }

  private static <T> @Nullable T ask(Callable<T> call) throws Unanswered {
    Question<T> question = new Question<>(call);
    Thread thread = Daemons.of("thrown-by-job", question);
    // An interrupt of this thread must not prevent finding out why the task failed.
    boolean interrupted = Thread.interrupted();
    try {
      thread.start();
      if (!question.over.await(ANSWER_MILLIS, TimeUnit.MILLISECONDS)) {
        thread.interrupt();
        throw new Unanswered("no answer within " + ANSWER_MILLIS + " ms");
      }
    } catch (InterruptedException e) {
      interrupted = true;
      throw new Unanswered("interrupted");
    } catch (OutOfMemoryError e) { // no thread can be created
      throw new Unanswered("no thread can be created");
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (!question.trouble.isEmpty()) {
      throw new Unanswered(question.trouble);
    }
    return question.answer;
  }

  /**
   * Returns the class name without its package, such as {@code IllegalStateException} or {@code
   * MyJob.BadRecord}.
   */
  static String nameOf(Throwable thrown) {
    String name = thrown.getClass().getName();
    return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
  }
}
