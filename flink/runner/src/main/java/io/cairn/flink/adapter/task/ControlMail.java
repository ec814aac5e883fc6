package io.cairn.flink.adapter.task;

import io.cairn.flink.adapter.control.ControlClient;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.streaming.runtime.tasks.mailbox.Mail;
import org.apache.flink.streaming.runtime.tasks.mailbox.TaskMailbox;
import org.apache.flink.util.function.RunnableWithException;

/**
 * Turns the control task's events and notices into mail, with the priorities that they have on
 * Flink. An operator that yields thus hears of completed checkpoints, but gets no event. Any thread
 * may use this class.
 */
final class ControlMail {
  private final Mailbox mailbox;
  private final SteppedStreamTask task;
  private final ControlClient control;
  private final AtomicBoolean eventsPosted = new AtomicBoolean();

  ControlMail(Mailbox mailbox, SteppedStreamTask task, ControlClient control) {
    this.mailbox = mailbox;
    this.task = task;
    this.control = control;
  }

  void eventsArrived() {
    if (!eventsPosted.getAndSet(true)) {
      mailbox.putIfOpen(new Mail(this::deliverEvents, TaskMailbox.MIN_PRIORITY, "events"));
    }
  }

  private void deliverEvents() throws Exception {
    eventsPosted.set(false);
    control.deliverEvents();
  }

  void completionArrived(long checkpointId) {
    post(() -> task.completed(control.checkpointId(checkpointId)));
  }

  void abortArrived(long checkpointId) {
    post(() -> task.aborted(control.checkpointId(checkpointId)));
  }

  private void post(RunnableWithException notice) {
    mailbox.putIfOpen(new Mail(notice, TaskMailbox.MAX_PRIORITY, "the end of a checkpoint"));
  }
}
