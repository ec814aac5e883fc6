package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.Change;
import io.cairn.api.TaskContext;
import io.cairn.connect.DebeziumRecords.Operation;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Converts a connector's records to {@link Change}s. It understands Debezium's change events,
 * whether or not a transform has flattened them. For any other connector, a record with a value
 * becomes an upsert, and a tombstone becomes a delete.
 *
 * <p>A delete is built from the record's key alone, because its other values are unreliable. Unless
 * the database logs whole rows, Debezium fills the other columns of a deleted row with made-up
 * values such as 0.
 */
final class ChangeConversion<T extends Record> implements Conversion<Change<T>> {
  private final Connector connector;
  private final RowReader<T> rows;
  private UnavailableValues placeholders = new UnavailableValues(Map.of());

  ChangeConversion(Connector connector, RowReader<T> rows) {
    this.connector = connector;
    this.rows = rows;
  }

  @Override
  public void open(TaskContext context, Map<String, String> settings) {
    if (connector.isDebezium()) {
      placeholders = new UnavailableValues(settings);
      DebeziumSettings.leaveNothingOut(settings, true);
    }
  }

  @Override
  public boolean ignores(SourceRecord read) {
    boolean repeatsDelete = connector.isDebezium() && read.value() == null;
    return repeatsDelete || DebeziumRecords.isMetadata(read) || DebeziumRecords.isLogMessage(read);
  }

  /**
   * Returns the exception for a TRUNCATE event. Such an event names no keys, so it cannot be passed
   * on as deletes of single rows.
   */
  static IOException truncated(SourceRecord read) {
    return new IOException(
        ("the table of '%s' was emptied by TRUNCATE, which cannot be passed on as deletes; empty"
                + " your copy of the table too, and continue with the setting skipped.operations=t")
            .formatted(read.topic()));
  }

  @Override
  public @Nullable Change<T> convert(SourceRecord read, @Nullable SourceRecord transformed)
      throws IOException {
    Operation operation = DebeziumRecords.operation(read);
    if (operation == Operation.TRUNCATE) {
      throw truncated(read);
    }
    if (transformed == null) {
      return null;
    }
    Object value = transformed.value();
    if (operation == Operation.DELETE || (value == null && transformed.key() != null)) {
      return delete(transformed);
    }
    Struct envelope = DebeziumRecords.envelope(value);
    if (envelope == null) {
      return value == null ? null : upsert(operation, transformed.valueSchema(), value);
    }
    if (operation == Operation.UPDATE && transformed.key() == null) {
      throw withoutKey();
    }
    Object after = envelope.get("after");
    if (after == null) {
      throw new BadRecordException("the change event does not hold the new row");
    }
    return upsert(operation, envelope.schema().field("after").schema(), after);
  }

  private Change<T> upsert(Operation operation, @Nullable Schema schema, Object row) {
    boolean mayLackValues = operation == Operation.UPDATE || operation == Operation.KEY_CHANGE;
    List<String> unknown =
        mayLackValues && row instanceof Struct struct
            ? rows.unavailable(struct, placeholders)
            : List.of();
    if (operation == Operation.KEY_CHANGE && !unknown.isEmpty()) {
      throw new BadRecordException(
          ("the row has a new primary key, and the database has not logged its unchanged large"
                  + " value for %s.%s; give the table REPLICA IDENTITY FULL")
              .formatted(rows.type().getSimpleName(), unknown.get(0)));
    }
    List<String> known =
        unknown.isEmpty()
            ? rows.names()
            : rows.names().stream().filter(name -> !unknown.contains(name)).toList();
    return change(Change.Kind.UPSERT, rows.some(schema, row, known));
  }

  private Change<T> delete(SourceRecord record) {
    Object key = record.key();
    if (key == null) {
      throw withoutKey();
    }
    Collection<?> fields =
        key instanceof Struct struct
            ? struct.schema().fields().stream().map(Field::name).toList()
            : key instanceof Map<?, ?> map ? map.keySet() : List.of();
    List<String> known =
        fields.stream()
            .map(field -> rows.componentOf(String.valueOf(field)))
            .flatMap(Optional::stream)
            .toList();
    if (known.isEmpty()) {
      throw new BadRecordException(
          "the key of the deleted row has no field that is a component of "
              + rows.type().getSimpleName());
    }
    return change(Change.Kind.DELETE, rows.some(record.keySchema(), key, known));
  }

  private Change<T> change(Change.Kind kind, Map<String, Object> known) {
    try {
      return kind == Change.Kind.DELETE
          ? Change.delete(rows.type(), known)
          : Change.upsert(rows.type(), known);
    } catch (RuntimeException e) { // The constructor of the job's record may throw anything.
      throw new BadRecordException(
          "the constructor of " + rows.type().getSimpleName() + " refuses the row's values", e);
    }
  }

  private static BadRecordException withoutKey() {
    return new BadRecordException(
        "the changed row has no key; give the table a primary key, or name its key with the setting"
            + " message.key.columns");
  }
}
