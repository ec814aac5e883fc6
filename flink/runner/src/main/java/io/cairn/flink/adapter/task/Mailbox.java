package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
 * <p>As on Flink, waiting mail runs before the next input, and also under backpressure.
 *
 * <p>The mailbox also decides when Flink's operators interrupt the firing of event-time timers. The
 * operators call {@link #hasMail} after each timer. If the answer is yes, the operator stops and
 * puts a mail that fires the remaining timers. The answer is yes if the output is blocked, so that
 * the output of many timers does not pile up. The task then does nothing else until all timers have
 * fired, which keeps the order of the results. Only in a job that has enabled interruptible timers
 * do mail, records and checkpoints get their turn in between.
 */
final class Mailbox extends TaskMailboxImpl {
  /**
   * How much mail may emit while the output is blocked. Further mail waits for credit, as Flink's
   * task does when it has used up its overdraft buffers.
   */
  static final int OVERDRAFT_BYTES = 32 << 10;

  /** How long interruptible timers may fire before the task looks at its inbox. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final BareContext context;
  private final List<PartitionWriter> writers;
  private final boolean timersYield;
  private final OpenCalls calls = new OpenCalls();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** Whether the task is running mail, and so needs no wake-up for the mail that it puts. */
  private boolean running;

  private boolean mayInterruptTimers;
  private boolean timersInterrupted;
  private long sliceEndNanos;
  private long overdraft;
  private final Deque<Mail> remainingTimers = new ArrayDeque<>();

  /**
   * Creates a mailbox that belongs to the calling thread.
   *
   * @param timersYield whether the job has enabled interruptible timers
   */
  Mailbox(BareContext context, List<PartitionWriter> writers, boolean timersYield) {
    super(Thread.currentThread());
    this.context = context;
    this.writers = writers;
    this.timersYield = timersYield;
  }

  @Override
  public void put(Mail mail) {
    boolean own = isMailboxThread();
    if (own && timersInterrupted && isDeferrable(mail)) {
      remainingTimers.add(mail);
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
    timersInterrupted =
        mayInterruptTimers
            && (context.isBlocked()
                || (timersYield && (isPending() || System.nanoTime() - sliceEndNanos >= 0)));
    return timersInterrupted;
  }

  /** Returns whether other work may be done before all due timers have fired. */
  boolean timersYield() {
    return timersYield;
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
    // What the operator waits for may depend on its buffered output.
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

  /** Sends the buffered output. Any thread may call this method. */
  void flushOutput() {
    writers.forEach(PartitionWriter::flushAll);
  }

  /**
   * Runs the mail that waits now. Mail that is put meanwhile belongs to the next batch, so mail
   * that puts itself again does not keep the task from its input.
   *
   * @param batches how many batches may be run
   * @param limited whether to stop when the overdraft is used up
   */
  void run(int batches, boolean limited) throws Exception {
    running = true;
    try {
      for (int left = batches; left > 0 && createBatch(); left--) {
        do {
          if (limited && isOverdrawn()) {
            return;
          }
        } while (runNextOfBatch());
      }
    } finally {
      running = false;
    }
  }

  private boolean runNextOfBatch() throws Exception {
    Optional<Mail> next = tryTakeFromBatch();
    if (next.isEmpty()) {
      return false;
    }
    boolean blocked = context.isBlocked();
    long before = blocked ? sentBytes() : 0;
    next.get().run();
    overdraft = blocked ? overdraft + sentBytes() - before : 0;
    checkFailure();
    return true;
  }

  private long sentBytes() {
    return writers.stream().mapToLong(PartitionWriter::sentBytes).sum();
  }

  /** Returns whether mail must wait for credit. */
  boolean isOverdrawn() {
    return overdraft >= OVERDRAFT_BYTES && context.isBlocked();
  }

  /** Processes a watermark, and lets its timers be interrupted. */
  void interruptibly(RunnableWithException watermark) throws Exception {
    mayInterruptTimers = true;
    sliceEndNanos = timersYield ? System.nanoTime() + SLICE_NANOS : 0;
    try {
      watermark.run();
    } finally {
      mayInterruptTimers = false;
      timersInterrupted = false;
    }
  }

  /**
   * Returns whether mail may run. It follows interrupted timers, unless the job lets them yield.
   */
  boolean mayRun() {
    return timersYield() || !hasRemainingTimers();
  }

  boolean hasRemainingTimers() {
    return !remainingTimers.isEmpty();
  }

  /** Resumes firing the interrupted timers, until they are interrupted again. */
  void continueTimers() throws Exception {
    interruptibly(remainingTimers.remove()::run);
  }

  /** Fires all interrupted timers. */
  void completeTimers() throws Exception {
    while (hasRemainingTimers()) {
      remainingTimers.remove().run();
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
