package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.TaskContext;
import io.cairn.api.TaskMetrics;
import io.cairn.connect.DebeziumRecords.Operation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a connector's values to plain Java records. Such a record cannot express that a row was
 * deleted or that a value is unknown. If the connector reports either of these, the Cairn task
 * fails, unless the job has chosen another behavior.
 */
final class RowConversion<T extends Record> implements Conversion<T> {
  private static final Logger log = LoggerFactory.getLogger(RowConversion.class);

  private final Connector connector;
  private final RowReader<T> rows;

  /**
   * Whether the job's Java record has a component that matches the field {@code __op} or {@code
   * __deleted}. With it, the job can distinguish a delete from an insert or update.
   */
  private final boolean showsOperation;

  private UnavailableValues placeholders = new UnavailableValues(Map.of());
  private TaskMetrics.Counter ignoredDeletes = TaskMetrics.unseen().counter("ignored_deletes");
  private boolean dropsTruncates;
  private boolean asksForTruncates;
  private boolean warned;

  RowConversion(Connector connector, RowReader<T> rows) {
    this.connector = connector;
    this.rows = rows;
    this.showsOperation =
        Stream.of("__op", "__deleted").anyMatch(field -> rows.componentOf(field).isPresent());
  }

  @Override
  public void open(TaskContext context, Map<String, String> settings) {
    ignoredDeletes = context.metrics().counter("ignored_deletes");
    if (connector.isDebezium()) {
      placeholders = new UnavailableValues(settings);
      dropsTruncates = connector.ignoresDeletes() || DebeziumSettings.dropsDeletes(settings);
      asksForTruncates = settings.containsKey(DebeziumSettings.SKIPPED_OPERATIONS);
      DebeziumSettings.leaveNothingOut(settings, !dropsTruncates);
    }
  }

  @Override
  public boolean ignores(SourceRecord read) {
    return DebeziumRecords.isMetadata(read);
  }

  @Override
  public @Nullable T convert(SourceRecord read, @Nullable SourceRecord transformed)
      throws IOException {
    Operation operation = DebeziumRecords.operation(read);
    if (operation == Operation.TRUNCATE && !showsTruncate(transformed)) {
      if (dropsTruncates) {
        return null;
      }
      throw ChangeConversion.truncated(read);
    }
    if (transformed == null) {
      return null;
    }
    Object value = transformed.value();
    if (operation == Operation.DELETE && !showsDelete(value)) {
      ignoreDelete(read);
      return null;
    }
    if (value == null) {
      noteTombstone(transformed);
      return null;
    }
    if (DebeziumRecords.isLogMessage(transformed) && rows.componentOf("message").isEmpty()) {
      return null;
    }
    if ((operation == Operation.UPDATE || operation == Operation.KEY_CHANGE)
        && value instanceof Struct struct) {
      checkAvailable(struct);
    }
    return rows.whole(transformed.valueSchema(), value);
  }

  private boolean showsTruncate(@Nullable SourceRecord transformed) {
    return asksForTruncates && transformed != null && showsDelete(transformed.value());
  }

  /**
   * Returns whether the job can recognize this value as a delete. A transform may rewrite a delete
   * as a row with the field {@code __deleted}. If the job does not read that field, the delete
   * would look like an insert.
   */
  private boolean showsDelete(@Nullable Object value) {
    boolean rewritten = value instanceof Struct row && row.schema().field("__deleted") != null;
    return value != null && (!rewritten || showsOperation);
  }

  private void ignoreDelete(SourceRecord read) throws IOException {
    if (!connector.ignoresDeletes()) {
      throw new IOException(
          ("a row of '%s' was deleted, which source(%2$s.class) cannot express; read"
                  + " changes(%2$s.class) to get deletes, or call Connector.ignoreDeletes()")
              .formatted(read.topic(), rows.type().getSimpleName()));
    }
    ignoredDeletes.add(1);
  }

  /**
   * Counts a skipped tombstone, and logs a warning for the first one. Debezium's tombstones are not
   * counted, because each only repeats the preceding delete. A tombstone from another connector
   * does not fail the task, because a record without a value is not always a delete.
   */
  private void noteTombstone(SourceRecord record) {
    if (connector.isDebezium() || record.key() == null) {
      return;
    }
    ignoredDeletes.add(1);
    if (!warned && !connector.ignoresDeletes()) {
      warned = true;
      log.warn(
          "{} returns tombstones for '{}', and these deletes are left out; read"
              + " changes({}.class) to get them, or call Connector.ignoreDeletes()",
          connector,
          record.topic(),
          rows.type().getSimpleName());
    }
  }

  private void checkAvailable(Struct value) {
    List<String> unavailable = rows.unavailable(value, placeholders);
    if (!unavailable.isEmpty()) {
      throw new BadRecordException(
          ("the database has not logged the unchanged large value for %1$s.%2$s; read"
                  + " changes(%1$s.class), or give the table REPLICA IDENTITY FULL")
              .formatted(rows.type().getSimpleName(), unavailable.get(0)));
    }
  }
}
