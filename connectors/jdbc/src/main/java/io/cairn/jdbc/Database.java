package io.cairn.jdbc;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.Secret;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates sinks that write to the tables of a database exactly once. Rows are written in short
 * transactions after their checkpoint has completed. Each transaction also records the sink's
 * progress in the table {@code cairn_outbox}, which is created if it is missing. This class is
 * immutable: each method that changes a setting returns a copy.
 *
 * <pre>{@code
 * Secret password = arguments.secret("password");
 * Database results = Database.at(arguments.text("database")).login("cairn", password);
 * totals.sink("totals", results.upsert(Total.class, "totals", "station"));
 * }</pre>
 */
public final class Database {
  private final Login login;

  /** The policy that the job has chosen for bad records, if it has chosen one. */
  private final Optional<BadRecordPolicy> policy;

  private final String deadLetterTable;

  private Database(Login login, Optional<BadRecordPolicy> policy, String deadLetterTable) {
    this.login = login;
    this.policy = policy;
    this.deadLetterTable = deadLetterTable;
  }

  /**
   * Returns the database at the given address.
   *
   * @param url a JDBC URL, such as {@code jdbc:postgresql://host/name}
   */
  public static Database at(String url) {
    // The message does not quote the URL, because it may contain a password.
    if (!url.startsWith("jdbc:")) {
      throw new IllegalArgumentException(
          "the address of a database must begin with jdbc:, as in jdbc:postgresql://host/name");
    }
    return new Database(new Login(url), Optional.empty(), DeadLetterTable.DEFAULT_NAME);
  }

  public Database login(String user, Secret password) {
    return new Database(login.as(user, password), policy, deadLetterTable);
  }

  /** Returns a copy that passes the given property to the JDBC driver. */
  public Database property(String name, String value) {
    return new Database(login.with(name, value), policy, deadLetterTable);
  }

  /**
   * Returns a copy whose sinks apply the given policy to bad rows. A row is bad if the database
   * refuses it because of its values. By default, a bad row goes to the job's dead-letter sink. If
   * the job has none, the task fails. The command {@code cairn job bad-records} overrides the
   * policy of a running job.
   */
  public Database onBadRecord(BadRecordPolicy policy) {
    return new Database(login, Optional.of(policy), deadLetterTable);
  }

  /**
   * Returns a copy that writes dead letters to the given table instead of {@code
   * cairn_dead_letters}. If the table is missing, it is created when the first dead letter is
   * written. This call does not change the bad-record policy; use {@link #onBadRecord} for that.
   */
  public Database deadLetterTable(String table) {
    if (table.isBlank()) {
      throw new IllegalArgumentException("the table for dead letters needs a name");
    }
    return new Database(login, policy, table);
  }

  /**
   * Returns a sink that inserts each record as a new row. Columns are matched to the record's
   * components by name, so {@code delayMinutes} is written to {@code delay_minutes} or {@code
   * delayminutes}. A null or an empty {@code Optional} is written as NULL.
   */
  public <T extends Record> Supplier<Sink<T>> insert(Class<T> type, String table) {
    return sink(type, Writing.insert(table, RowForm.names(type)));
  }

  /**
   * Returns a sink that replaces the row with the same key as the record, or inserts a new row.
   * This works for PostgreSQL, H2, SQLite, MySQL and MariaDB. For other databases, use {@link
   * #execute}. A record with NULL in its key is a bad record, unless the index is {@code NULLS NOT
   * DISTINCT} in PostgreSQL.
   *
   * @param keys the components that form the key; the table must have a unique index on their
   *     columns
   */
  public <T extends Record> Supplier<Sink<T>> upsert(Class<T> type, String table, String... keys) {
    return sink(type, Writing.upsert(table, RowForm.names(type), checked(type, table, keys)));
  }

  /**
   * Returns a sink that applies changes to a table in order, so that the table becomes a copy of
   * the source table. An upsert that has all values is written in the same way as with {@link
   * #upsert}. An upsert that lacks some values updates only the columns for which it has values. A
   * delete removes the row that has the same key, if such a row exists.
   *
   * @param keys the components that form the key; the table must have a unique index on their
   *     columns
   */
  public <T extends Record> Supplier<Sink<Change<T>>> applyChanges(
      Class<T> type, String table, String... keys) {
    Writing writing = Writing.changes(table, RowForm.names(type), checked(type, table, keys));
    RowForm<T> form = new RowForm<>(type, writing);
    return sink(writing, form::changeRow, form::keyHashOfChange);
  }

  private static List<String> checked(Class<? extends Record> type, String table, String... keys) {
    List<String> names = RowForm.names(type);
    for (String key : keys) {
      if (!names.contains(key)) {
        throw new IllegalArgumentException(
            type.getSimpleName() + " has no component '" + key + "'; it has " + names);
      }
    }
    if (keys.length == 0) {
      throw new IllegalArgumentException("upsert into " + table + " needs a key");
    }
    return List.of(keys);
  }

  /**
   * Returns a sink that executes an SQL statement for each record.
   *
   * @param sql the statement, in which {@code :name} stands for the record's component with that
   *     name
   */
  public <T extends Record> Supplier<Sink<T>> execute(Class<T> type, String sql) {
    NamedSql statement = NamedSql.parse(sql);
    List<String> names = RowForm.names(type);
    for (String name : statement.names()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            ":%s in \"%s\": %s has no such component; it has %s"
                .formatted(name, sql, type.getSimpleName(), names));
      }
    }
    return sink(type, Writing.statement(sql, names));
  }

  private <T extends Record> Supplier<Sink<T>> sink(Class<T> type, Writing writing) {
    RowForm<T> form = new RowForm<>(type, writing);
    return sink(writing, form::row, form::keyHash);
  }

  private <T> Supplier<Sink<T>> sink(
      Writing writing, Outbox.Staging<T, Row> staging, Function<T, Integer> keyHash) {
    return new TableOutput<>(
        this,
        writing,
        keyHash,
        () -> new Outbox<>(staging, new RowBytes(), new TableStore(this, writing)));
  }

  Login access() {
    return login;
  }

  Optional<BadRecordPolicy> policy() {
    return policy;
  }

  String deadLetters() {
    return deadLetterTable;
  }

  /** Returns the address of the database, without anything that may be secret. */
  @Override
  public String toString() {
    return login.toString();
  }
}
