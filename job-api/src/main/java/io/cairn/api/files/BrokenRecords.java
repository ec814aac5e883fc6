package io.cairn.api.files;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the policy for bad records in a file source. It handles both single bad records and whole
 * files that are unreadable. Only the task's thread may use this class.
 *
 * <p>A policy that is set in the job's code applies only to single records. An unreadable file is
 * skipped only if a user has set a policy with {@code cairn job bad-records}.
 */
final class BrokenRecords {
  private static final Logger log = LoggerFactory.getLogger(BrokenRecords.class);

  private final String operator;
  private final BadRecords lines;
  private final BadRecords files;
  private long count;

  /**
   * Where a record is.
   *
   * @param file the name of the file, as it is shown in error messages
   * @param offset the byte offset at which the record begins
   * @param index the record's {@link RecordReader#index}, which is 0 in uncompressed text
   */
  record Position(String file, long offset, long index) {
    @Override
    public String toString() {
      return file + ", byte " + offset + (index == 0 ? "" : ", index " + index);
    }
  }

  BrokenRecords(FileReading<?> settings, TaskContext context) {
    this.operator = context.operatorId();
    boolean hasDestination = context.hasDeadLetterSink();
    BadRecordPolicy chosen = settings.badRecords().orElse(BadRecords.defaultPolicy(hasDestination));
    if (chosen.action() == BadRecordPolicy.Action.DEAD_LETTER && !hasDestination) {
      throw new IllegalArgumentException(
          "source '%s' has no destination for its dead letters; add job.deadLetters(…)"
              .formatted(operator));
    }
    this.lines = new BadRecords(context, chosen, hasDestination);
    this.files = new BadRecords(context, BadRecordPolicy.fail(), hasDestination);
  }

  /** Returns how many bad records the source has met. */
  long count() {
    return count;
  }

  /**
   * Emits a record that was read.
   *
   * @throws BrokenRecordException if the record cannot enter the job, for example because it has no
   *     timestamp
   */
  <T> void emit(T record, Output<T> out) throws Exception {
    try {
      out.emit(record);
    } catch (BadRecordException e) {
      throw new BrokenRecordException(e).in(String.valueOf(record));
    }
    lines.good();
    files.good();
  }

  /**
   * Skips a bad record or emits it as a dead letter.
   *
   * @param file the open file, which is used to find the record's line number; null if it is not
   *     available
   * @throws BrokenLineException if the policy does not let the task continue
   */
  void add(Position at, @Nullable RecordFile<?> file, BrokenRecordException broken, Output<?> out)
      throws Exception {
    count++;
    Optional<String> refusal = refusal(lines);
    if (refusal.isPresent() || (count == 1 && !isDeadLetter(lines))) {
      // Finding the line number reads the file up to this offset.
      long line = file == null ? 0 : file.lineOf(at.offset());
      String where =
          at.file() + (line == 0 ? " at byte " + at.offset() : ":" + line) + ": bad record";
      String why = where + ": " + broken.getMessage();
      if (refusal.isPresent()) {
        Throwable cause = broken.getCause() == null ? broken : broken.getCause();
        String shown = cause instanceof BadRecordException ? why : where + " (see the agent's log)";
        throw new BrokenLineException(why + refusal.get(), shown + refusal.get(), line, cause);
      }
      log.warn(
          "{}; the record is skipped, and further bad records are counted but not logged", why);
    }
    if (isDeadLetter(lines)) {
      emitDeadLetter(at, broken.text(), String.valueOf(broken.getMessage()), out);
    }
  }

  /**
   * Skips the rest of a file.
   *
   * @param offset the byte offset from which the file stays unread
   * @throws IOException if the policy does not let the task continue
   */
  void addFile(String file, long offset, UnreadableFileException unreadable, Output<?> out)
      throws Exception {
    String why = String.valueOf(unreadable.getMessage());
    Optional<String> refusal = refusal(files);
    if (refusal.isPresent()) {
      throw new IOException(why + refusal.get(), unreadable.getCause());
    }
    log.warn("{}; the file is skipped from byte {} on", why, offset);
    if (isDeadLetter(files)) {
      emitDeadLetter(new Position(file, offset, 0), "", why, out);
    }
  }

  private void emitDeadLetter(Position at, String text, String reason, Output<?> out)
      throws Exception {

    out.emit(
        DeadLetter.OUTPUT,
        new DeadLetter(DeadLetter.Kind.BROKEN, operator, at.toString(), text, reason));
  }

  private static boolean isDeadLetter(BadRecords policy) {
    return policy.action() == BadRecordPolicy.Action.DEAD_LETTER;
  }

  /**
   * Counts a bad record if the policy lets the task continue past it.
   *
   * @return nothing if the task may continue. Otherwise, the last part of the error message, which
   *     names the remedy.
   */
  private static Optional<String> refusal(BadRecords policy) {
    try {
      policy.bad("a file", "it is broken");
      return Optional.empty();
    } catch (IllegalStateException e) {
      String message = String.valueOf(e.getMessage());
      return Optional.of(message.substring(Math.max(0, message.indexOf("; "))));
    }
  }
}
