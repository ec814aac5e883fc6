package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.api.common.operators.MailOptionsImpl;
import org.apache.flink.streaming.runtime.tasks.mailbox.Mail;
import org.apache.flink.streaming.runtime.tasks.mailbox.TaskMailbox;
import org.apache.flink.streaming.runtime.tasks.mailbox.TaskMailboxImpl;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Flink's mailbox, connected to Cairn's task. Timers and asynchronous calls put mail from their own
 * threads, which wakes the task. Only the task's thread takes mail.
 *
 * <p>The mailbox also decides when Flink's operators interrupt the firing of event-time timers. The
 * operators call {@link #hasMail} after each timer. If the answer is yes, the operator stops and
 * puts a mail that fires the remaining timers. Flink's own task would process records before that
 * mail, which changes the order of the results. Here the answer is yes only if the output is
 * blocked, and the task reads no input until all timers have fired. So the order stays the same,
 * and the output of many timers does not pile up.
 */
final class Mailbox extends TaskMailboxImpl {
  private final BareContext context;
  private final List<PartitionWriter> writers;
  private final OpenCalls calls = new OpenCalls();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** Whether the task is running mail, and so needs no wake-up for the mail that it puts. */
  private boolean running;

  private boolean mayInterruptTimers;
  private boolean timersInterrupted;
  private @Nullable Mail remainingTimers;

  /** Creates a mailbox that belongs to the calling thread. */
  Mailbox(BareContext context, List<PartitionWriter> writers) {
    super(Thread.currentThread());
    this.context = context;
    this.writers = writers;
  }

  @Override
  public void put(Mail mail) {
    boolean own = isMailboxThread();
    if (own && timersInterrupted && remainingTimers == null && isDeferrable(mail)) {
      remainingTimers = mail;
    } else {
      super.put(mail);
    }
    if (!own || !running) {
      context.wake();
    }
  }

  private static boolean isDeferrable(Mail mail) {
    return mail.getMailOptions() instanceof MailOptionsImpl options && options.isDeferrable();
  }

  @Override
  public boolean hasMail() {
    timersInterrupted = mayInterruptTimers && context.isBlocked();
    return timersInterrupted;
  }

  /** Returns whether mail is waiting to be run. */
  boolean isPending() {
    return super.hasMail();
  }

  /** Waits for mail on behalf of an operator that yields. */
  @Override
  public Mail take(int priority) throws InterruptedException {
    Optional<Mail> ready = tryTake(priority);
    if (ready.isPresent()) {
      return ready.get();
    }
    // Flush first, because Cairn's task cannot send its buffers while its thread waits here.
    flushOutput();
    calls.beginWait(priority);
    try {
      return super.take(priority);
    } finally {
      calls.endWait();
    }
  }

  /** Returns the calls of the chain's asynchronous operators, whose answers arrive as mail. */
  OpenCalls calls() {
    return calls;
  }

  /** Sends the buffered output, because the task's thread may be about to block. */
  void flushOutput() {
    writers.forEach(PartitionWriter::flushAll);
  }

  /** Runs waiting mail until the budget is used up or the output is blocked. */
  void run(int budget) throws Exception {
    running = true;
    try {
      for (int left = budget; left > 0 && createBatch(); left--) {
        tryTakeFromBatch().orElseThrow().run();
        checkFailure();
        if (context.isBlocked()) {
          break;
        }
      }
    } finally {
      running = false;
    }
  }

  /** Processes a watermark, and lets its timers be interrupted while the output is blocked. */
  void interruptibly(RunnableWithException watermark) throws Exception {
    mayInterruptTimers = true;
    try {
      watermark.run();
    } finally {
      mayInterruptTimers = false;
      timersInterrupted = false;
    }
  }

  boolean hasRemainingTimers() {
    return remainingTimers != null;
  }

  /** Fires the remaining timers of the last watermark. */
  void completeTimers() throws Exception {
    Mail mail = remainingTimers;
    if (mail != null) {
      remainingTimers = null;
      mail.run();
    }
  }

  /** Makes the task fail, even if one of its operators waits for mail. Any thread may call this. */
  void fail(Throwable cause) {
    if (failure.compareAndSet(null, cause)) {
      putIfOpen(new Mail(this::checkFailure, TaskMailbox.MAX_PRIORITY, "failure"));
    }
  }

  /** Puts a mail unless the subtask has been closed. Any thread may call this. */
  void putIfOpen(Mail mail) {
    runExclusively(
        () -> {
          if (getState().isAcceptingMails()) {
            put(mail);
          }
        });
  }

  /** Throws the first failure that has been reported, if there is one. */
  void checkFailure() throws Exception {
    Throwable cause = failure.get();
    if (cause != null) {
      ExceptionUtils.rethrowException(cause);
    }
  }
}
