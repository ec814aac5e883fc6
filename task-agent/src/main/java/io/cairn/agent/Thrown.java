package io.cairn.agent;

import io.cairn.process.Daemons;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What the code of a job has thrown. Its exceptions are its code too: to ask one for its message or
 * its cause may throw, go round in circles or never return, on a thread whose end somebody has to
 * be told of. So it is asked on a thread of its own, for a second at most. Any thread.
 */
public final class Thrown {
  private static final long ANSWER_MILLIS = 1_000;
  private static final int MAX_CAUSES = 8;
  private static final int MAX_FRAMES = 50;

  private Thrown() {}

  /** A copy for the log, which shows this name: bounded, and without any code of the job. */
  public static final class ByJob extends Exception {
    private static final long serialVersionUID = 1L;

    private ByJob(String line, @Nullable ByJob cause, StackTraceElement[] frames) {
      super(line, cause, false, true);
      setStackTrace(Arrays.copyOf(frames, Math.min(frames.length, MAX_FRAMES)));
    }
  }

  /** The exception with its causes, as far as they can be had. */
  public static ByJob copyOf(Throwable thrown) {
    List<Throwable> chain = chainOf(thrown);
    ByJob copy = null;
    for (int i = chain.size() - 1; i >= 0; i--) {
      copy = new ByJob(OneLine.of(chain.get(i)), copy, framesOf(chain.get(i)));
    }
    return copy == null ? new ByJob(OneLine.of(thrown), null, framesOf(thrown)) : copy;
  }

  /** Whether it is of this kind, or was thrown because of one that is. */
  public static boolean isCausedBy(Throwable thrown, Class<? extends Throwable> kind) {
    return chainOf(thrown).stream().anyMatch(kind::isInstance);
  }

  /** From the outermost on; at least the one that is given. */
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

  /** Where it was made, innermost first; empty if it does not say. */
  static StackTraceElement[] framesOf(Throwable thrown) {
    try {
      StackTraceElement[] frames = ask(thrown::getStackTrace);
      return frames == null ? new StackTraceElement[0] : frames;
    } catch (Unanswered e) {
      return new StackTraceElement[0];
    }
  }

  /**
   * Its message.
   *
   * @throws Unanswered if the exception cannot say it; with the reason
   */
  static @Nullable String messageOf(Throwable thrown) throws Unanswered {
    return saysWhatItWasGiven(thrown) ? thrown.getMessage() : ask(thrown::getMessage);
  }

  /** As nearly all do: then no code of a job is asked, and no thread is needed. */
  private static boolean saysWhatItWasGiven(Throwable thrown) {
    try {
      ClassLoader by =
          thrown.getClass().getMethod("getMessage").getDeclaringClass().getClassLoader();
      return by == null || by.equals(ClassLoader.getPlatformClassLoader());
    } catch (ReflectiveOperationException | LinkageError e) { // its class is not whole
      return false;
    }
  }

  /** The exception did not answer. */
  static final class Unanswered extends Exception {
    private static final long serialVersionUID = 1L;

    private Unanswered(String why) {
      super(why);
    }
  }

  /** What came of a question; no future, as these ask an exception for its text themselves. */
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
      } catch (Throwable e) { // whatever it is, it was only asked for a text
        trouble = nameOf(e);
      } finally {
        over.countDown();
      }
    }
  }

  private static <T> @Nullable T ask(Callable<T> call) throws Unanswered {
    Question<T> question = new Question<>(call);
    Thread thread = Daemons.of("thrown-by-job", question);
    // What interrupts this thread, or has before, is no reason not to know why it ends.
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
    } catch (OutOfMemoryError e) { // there is no thread for it
      throw new Unanswered("no thread is left");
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

  /** Its class without the package: {@code IllegalStateException}, {@code MyJob.BadRecord}. */
  static String nameOf(Throwable thrown) {
    String name = thrown.getClass().getName();
    return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
  }
}
