package io.cairn.storage.state.schema;

import io.cairn.encoding.migration.SchemaHistory;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the two rows of metadata that describe a state: its schema, and the history of that
 * schema. Tools that read a snapshot's files use it too.
 */
public final class SchemaRows {
  /** The prefix of the row that holds a state's schema. */
  public static final String SCHEMA = "schema/";

  /** The prefix of the rows that hold the metadata of a table. */
  public static final String TABLE_METADATA = "metadata/";

  /** The prefix of the row that holds a state's history. */
  public static final String HISTORY = "history/";

  /** The name under which the history of the keys is kept. No state has this name. */
  public static final String KEYS = "";

  /** Precedes the schema of a state whose values have tags, so that older releases refuse it. */
  private static final String TAGGED = "tagged ";

  private SchemaRows() {}

  /** Returns the schema in the text of a schema row. */
  public static String schema(String row) {
    return row.startsWith(TAGGED) ? row.substring(TAGGED.length()) : row;
  }

  public static String schemaRow(SchemaHistory history) {
    return history.isTagged() ? TAGGED + history.schema() : history.schema();
  }

  /**
   * Returns a state's history. The schema row decides whether values have tags, because an import
   * writes plain values and only that row.
   */
  public static SchemaHistory history(String schemaRow, byte @Nullable [] historyRow)
      throws IOException {
    SchemaHistory history = historyRow == null ? null : SchemaHistory.read(historyRow);
    if (history != null && history.schema().equals(schemaRow)) {
      return history.untagged();
    }
    if (!schemaRow.startsWith(TAGGED)) {
      return SchemaHistory.of(schemaRow);
    }
    if (history == null || !schemaRow(history).equals(schemaRow)) {
      throw new IOException("a state has tagged values, but not the history of their schemas");
    }
    return history;
  }
}
