package io.cairn.jdbc;

import io.cairn.api.outbox.RefusedRecord;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows that a database has refused to a table of dead letters. It must be impossible for
 * the database to refuse the dead letter as well. So all text is printable ASCII and is truncated
 * to the size that the server accepts. The columns have no length limit, and the table has no
 * constraints. This class is not thread-safe.
 */
final class DeadLetterTable {
  static final String DEFAULT_NAME = "cairn_dead_letters";
  private static final String COLUMNS =
      "outbox_position TEXT, target TEXT, row_json TEXT, error_text TEXT, written_at TIME";

  /** The maximum length of the text in each column except {@code row_json}. */
  private static final int MAX_CHARACTERS = 4_000;

  private static final int MAX_ROW_CHARACTERS = 64 << 20;

  private final Session session;
  private final String table;
  private boolean found;

  DeadLetterTable(Session session, String table) {
    this.session = session;
    this.table = table;
  }

  /** Returns the advice for a permanent error with this table. */
  String advice() {
    return "the job's user needs select and insert on %s, which can be created with: %s"
        .formatted(table, session.dialect().createTable(table, COLUMNS));
  }

  /**
   * Creates the table if it is missing. Call this method between transactions, because it may
   * commit.
   */
  void prepare() throws SQLException {
    if (!found) {
      Columns columns = session.findOrCreate(table, session.dialect().createTable(table, COLUMNS));
      new TableChecks(session, columns).requireTransactions();
      found = true;
    }
  }

  /** Adds dead letters to the current transaction. */
  void write(List<RefusedRecord<Row>> letters, RowWriter rows) throws SQLException {
    // The row gets only a third of the statement's size limit, because escaping can double its size
    // and the other columns need room too.
    int room = (int) Math.min(MAX_ROW_CHARACTERS, session.statementBytes() / 3);
    String sql =
        "insert into %s (outbox_position, target, row_json, error_text, written_at)"
                .formatted(table)
            + " values (?, ?, ?, ?, current_timestamp)";
    try (PreparedStatement insert = session.connection().prepareStatement(sql)) {
      for (RefusedRecord<Row> letter : letters) {
        Writing writing = rows.writingOf(letter.record());
        String json = json(writing, letter.record());
        String cut = json.length() > room ? "(row_json is cut at " + room + " characters) " : "";
        insert.setString(1, plain(letter.position()));
        insert.setString(2, plain(writing.table().isEmpty() ? writing.sql() : writing.table()));
        insert.setString(3, json.substring(0, Math.min(room, json.length())));
        insert.setString(4, plain(cut + letter.error()));
        insert.executeUpdate();
      }
    }
  }

  /**
   * Returns a row as a JSON object. If the row represents a change, the object has only the values
   * that the change contains, and a field that says whether it is an upsert or a delete.
   */
  static String json(Writing writing, Row row) {
    RowShape shape = writing.shapeOf(row);
    StringJoiner json = new StringJoiner(",", "{", "}");
    List<String> names = writing.components();
    for (int place = 0; place < names.size(); place++) {
      if (shape.knows(place)) {
        json.add(jsonValue(names.get(place)) + ":" + jsonValue(row.values().get(place)));
      }
    }
    if (writing.ofChanges()) {
      json.add("\"(change)\":" + jsonValue(shape.isDelete() ? "delete" : "upsert"));
    }
    return json.toString();
  }

  private static String jsonValue(@Nullable Object value) {
    if (value == null
        || value instanceof Boolean
        || value instanceof BigDecimal
        || (value instanceof Number number && Double.isFinite(number.doubleValue()))) {
      return String.valueOf(value);
    }
    String text =
        value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : "" + value;
    return '"' + ascii(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }

  private static String plain(String text) {
    String start = text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
    String line = ascii(start.replaceAll("\\s*\n\\s*", " "));
    return line.substring(0, Math.min(line.length(), MAX_CHARACTERS));
  }

  private static String ascii(String text) {
    StringBuilder ascii = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char one = text.charAt(i);
      if (one >= ' ' && one <= '~') {
        ascii.append(one);
      } else {
        ascii.append("\\u").append(HexFormat.of().toHexDigits(one));
      }
    }
    return ascii.toString();
  }
}
