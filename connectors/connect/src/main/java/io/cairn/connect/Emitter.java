package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.BadRecords;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import io.cairn.api.TaskContext;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.connect.source.SourceRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts and emits the records of a Kafka Connect source connector. If a record cannot be
 * converted or emitted, the bad-record policy is applied to it. Only the thread that runs the Cairn
 * source may use this class.
 */
final class Emitter<T> {
  private static final Logger log = LoggerFactory.getLogger(Emitter.class);

  /**
   * Limits the length of an offset in an error message, so that the advice after it is not cut off.
   */
  private static final int LONGEST_POSITION = 160;

  private final Conversion<T> conversion;
  private final BadRecords policy;
  private final Optional<SideOutput<BadSourceRecord>> deadLetters;
  private final Failures failures;

  Emitter(Connector connector, Conversion<T> conversion, TaskContext context, Failures failures) {
    this.conversion = conversion;
    this.deadLetters = connector.deadLetters();
    boolean hasDeadLetters = deadLetters.isPresent() || context.hasDeadLetterSink();
    boolean usesJobSink = deadLetters.isEmpty() && context.hasDeadLetterSink();
    BadRecordPolicy chosen = connector.policy().orElse(BadRecords.defaultPolicy(usesJobSink));
    this.policy = new BadRecords(context, chosen, hasDeadLetters);
    if (chosen.action() == BadRecordPolicy.Action.DEAD_LETTER
        && policy.action() == BadRecordPolicy.Action.DEAD_LETTER
        && !hasDeadLetters) {
      throw new IllegalArgumentException(
          connector
              + " is set to write dead letters, but the job has no sink for them; add one with"
              + " JobBuilder.deadLetters");
    }
    this.failures = failures;
  }

  void emit(Polling.Item item, Output<T> out) throws Exception {
    if (item.ignored()) {
      return;
    }
    RuntimeException failure = item.failure();
    if (failure != null) {
      String reason = "a transform threw " + failure.getClass().getSimpleName();
      bad(item.read(), new BadRecordException(reason, failure), out);
      return;
    }
    try {
      T made = conversion.convert(item.read(), item.transformed());
      if (made != null) {
        out.emit(made);
        policy.good();
      }
    } catch (BadRecordException e) {
      bad(item.read(), e, out);
    }
  }

  private void bad(SourceRecord record, BadRecordException why, Output<T> out) throws Exception {
    String position = positionOf(record);
    try {
      policy.bad(position, String.valueOf(why.getMessage()));
      // The exception's causes may quote the record, so they appear only in the log and not in the
      // task's failure.
    } catch (IllegalStateException e) {
      log.warn("the record at {} is bad: {}", position, failures.describe(why));
      throw e;
    }
    if (policy.action() != BadRecordPolicy.Action.DEAD_LETTER) {
      return;
    }
    BadSourceRecord bad = BadSourceRecord.of(record, position, failures.describe(why));
    if (deadLetters.isPresent()) {
      out.emit(deadLetters.get(), bad);
    } else {
      String text = bad.value().or(bad::key).orElse("");
      out.emit(
          DeadLetter.OUTPUT,
          new DeadLetter(DeadLetter.Kind.BROKEN, "", position, text, bad.error()));
    }
  }

  @SuppressWarnings("ConstantValue") // A connector need not provide offsets.
  private String positionOf(SourceRecord record) {
    if (record.sourceOffset() == null) {
      return "'" + record.topic() + "'";
    }
    // If the offset has an LSN, its other entries would add nothing useful to an error message.
    if (record.sourceOffset().get("lsn") instanceof Long lsn) {
      return "'%s' {lsn=%s}".formatted(record.topic(), ReplicationSlot.lsn(lsn));
    }
    // During an incremental snapshot, Debezium keeps primary keys in the offset. They are row data,
    // so they are left out.
    String offset =
        record.sourceOffset().entrySet().stream()
            .filter(entry -> !entry.getKey().startsWith("incremental_snapshot"))
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
    String shown = failures.hide(offset);
    return "'%s' {%s}"
        .formatted(record.topic(), shown.substring(0, Math.min(shown.length(), LONGEST_POSITION)));
  }
}
