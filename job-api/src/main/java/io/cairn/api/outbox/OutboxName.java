package io.cairn.api.outbox;

import io.cairn.api.TaskContext;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes and reads the names of outboxes: {@code CLUSTER.JOB.OPERATOR.INSTANCE.ATTEMPT.RANDOM}.
 * Release 0.3.0 wrote them without the last part.
 *
 * <p>The numbers alone can come twice, for example in two runs of a test, or after the disks of the
 * coordinators were restored from a backup. An outbox that found the mark of another would skip
 * that many blocks.
 */
final class OutboxName {
  private static final int RANDOM_DIGITS = 8;
  private static final Pattern INSTANCE = Pattern.compile("(\\d{1,9})\\.\\d+(\\.\\p{XDigit}+)?");

  private OutboxName() {}

  /** A name that has not been used before. */
  static String draw(TaskContext context) {
    String random = UUID.randomUUID().toString().substring(0, RANDOM_DIGITS);
    return prefix(context) + context.instance() + "." + context.attempt() + "." + random;
  }

  /** Whether an attempt of this very job has written the outbox. */
  static boolean isOfJob(String outbox, TaskContext context) {
    return outbox.startsWith(prefix(context));
  }

  /** Whether the outbox is of this job, and of an instance that this one stands for. */
  static boolean isOfPredecessor(String outbox, TaskContext context) {
    if (!isOfJob(outbox, context)) {
      return false;
    }
    Matcher rest = INSTANCE.matcher(outbox.substring(prefix(context).length()));
    return rest.matches() && context.standsFor(Integer.parseInt(rest.group(1)));
  }

  private static String prefix(TaskContext context) {
    return context.clusterId() + "." + context.jobId() + "." + context.operatorId() + ".";
  }
}
