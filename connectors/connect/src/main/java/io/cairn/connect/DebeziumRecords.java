package io.cairn.connect;

import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the kinds of records that Debezium's connectors return, by the names of their schemas
 * and headers. It does not use Debezium's classes, because a job need not have them. This class has
 * no side effects.
 */
final class DebeziumRecords {
  private static final String HEARTBEAT = "io.debezium.connector.common.Heartbeat";

  /** The endings of the schema names of records that do not describe a row. */
  private static final List<String> METADATA =
      List.of(".Heartbeat", ".TransactionMetadataValue", ".SchemaChangeValue", ".Notification");

  private DebeziumRecords() {}

  /** What a record says about a row. */
  enum Operation {
    /** The row was read by a snapshot, or inserted. */
    INSERT,
    UPDATE,
    /** The row has a new primary key. A delete of the old key comes just before. */
    KEY_CHANGE,
    DELETE,
    TRUNCATE,
    /** The record is not a Debezium change event. */
    NONE
  }

  static Operation operation(SourceRecord record) {
    Struct envelope = envelope(record.value());
    if (envelope == null) {
      return Operation.NONE;
    }
    return switch (String.valueOf(envelope.get("op"))) {
      case "r" -> Operation.INSERT;
      case "c" ->
          record.headers().lastWithName("__debezium.oldkey") == null
              ? Operation.INSERT
              : Operation.KEY_CHANGE;
      case "u" -> Operation.UPDATE;
      case "d" -> Operation.DELETE;
      case "t" -> Operation.TRUNCATE;
      default -> Operation.NONE;
    };
  }

  /**
   * Returns the value as a change event with the fields {@code op}, {@code before} and {@code
   * after}, or null if it is not one.
   */
  static @Nullable Struct envelope(@Nullable Object value) {
    return value instanceof Struct struct
            && nameOf(struct.schema()).endsWith("Envelope")
            && struct.schema().field("op") != null
            && struct.schema().field("source") != null
        ? struct
        : null;
  }

  /**
   * Returns whether a record is the first part of a change of a primary key. Debezium reports such
   * a change as a delete followed by an insert.
   */
  static boolean beginsKeyChange(SourceRecord record) {
    return record.headers().lastWithName("__debezium.newkey") != null;
  }

  static boolean isHeartbeat(SourceRecord record) {
    return nameOf(record.valueSchema()).equals(HEARTBEAT);
  }

  /**
   * Returns whether a record is a heartbeat, a transaction boundary, a schema change or a
   * notification.
   */
  static boolean isMetadata(SourceRecord record) {
    String name = nameOf(record.valueSchema());
    return name.startsWith("io.debezium.") && METADATA.stream().anyMatch(name::endsWith);
  }

  /**
   * Returns whether a record is a message that was written to the log with {@code
   * pg_logical_emit_message}.
   */
  static boolean isLogMessage(SourceRecord record) {
    return nameOf(record.valueSchema()).equals("io.debezium.connector.postgresql.MessageValue");
  }

  private static String nameOf(@Nullable Schema schema) {
    return schema == null || schema.name() == null ? "" : schema.name();
  }
}
