package io.cairn.api.files;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the policy for bad records to the lines and the files of a source. Of the task's thread.
 *
 * <p>What the job's code chooses holds for lines only. A whole file is left out only if a person
 * has said so with {@code cairn job bad-records}.
 */
final class BrokenRecords {
  private static final Logger log = LoggerFactory.getLogger(BrokenRecords.class);

  private final Optional<SideOutput<BrokenLine>> side;
  private final BadRecords lines;
  private final BadRecords files;
  private long count;

  BrokenRecords(FileReading<?> settings, TaskContext context) {
    this.side = settings.side();
    BadRecordPolicy lenient =
        side.isPresent() ? BadRecordPolicy.deadLetter() : BadRecordPolicy.skip();
    BadRecordPolicy chosen =
        settings.brokenRecords() == BrokenLines.FAIL
            ? BadRecordPolicy.fail()
            : lenient.upTo(Long.MAX_VALUE);
    this.lines = new BadRecords(context, chosen, side.isPresent());
    this.files = new BadRecords(context, BadRecordPolicy.fail(), side.isPresent());
  }

  /** So many lines were left out. */
  long count() {
    return count;
  }

  /**
   * Emits a record that was read.
   *
   * @throws BrokenRecordException if it cannot enter the job, as when it has no timestamp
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
   * Leaves a line out.
   *
   * @param called the file, in messages
   * @param file counts its lines; null if it cannot be read as records here
   * @throws BrokenLineException if the policy does not allow it
   */
  void add(
      String called,
      @Nullable RecordFile<?> file,
      long octet,
      BrokenRecordException broken,
      Output<?> out)
      throws Exception {
    count++;
    Optional<String> refusal = refusal(lines);
    if (refusal.isPresent() || (count == 1 && !isDeadLetter(lines))) {
      long line = file == null ? 0 : file.lineOf(octet); // it reads the file up to there
      String where = called + (line == 0 ? " at byte " + octet : ":" + line) + ": broken line";
      String why = where + ": " + broken.getMessage();
      if (refusal.isPresent()) {
        Throwable cause = broken.getCause() == null ? broken : broken.getCause();
        String shown = cause instanceof BadRecordException ? why : where + " (see the agent's log)";
        throw new BrokenLineException(why + refusal.get(), shown + refusal.get(), line, cause);
      }
      log.warn("{}; it is left out, and further ones are only counted", why);
    }
    if (isDeadLetter(lines)) {
      String why = String.valueOf(broken.getMessage());
      out.emit(side.orElseThrow(), new BrokenLine(called, octet, broken.text(), why));
    }
  }

  /**
   * Leaves out the rest of a file.
   *
   * @param octet from which on it is not read
   * @throws IOException if the policy does not allow it
   */
  void addFile(String called, long octet, UnreadableFileException unreadable, Output<?> out)
      throws Exception {
    String why = String.valueOf(unreadable.getMessage());
    Optional<String> refusal = refusal(files);
    if (refusal.isPresent()) {
      throw new IOException(why + refusal.get(), unreadable.getCause());
    }
    log.warn("{}; it is left out from byte {} on", why, octet);
    if (isDeadLetter(files)) {
      out.emit(side.orElseThrow(), new BrokenLine(called, octet, "", why));
    }
  }

  private static boolean isDeadLetter(BadRecords policy) {
    return policy.action() == BadRecordPolicy.Action.DEAD_LETTER;
  }

  /**
   * Counts a bad record, if the policy lets the task go past it.
   *
   * @return otherwise the end of the failure's message, which names the way out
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
