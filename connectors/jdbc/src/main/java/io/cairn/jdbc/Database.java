package io.cairn.jdbc;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Change;
import io.cairn.api.Secret;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A database that jobs write to, exactly once: rows are written when their checkpoint is complete,
 * in short transactions, each with a mark in the table {@code cairn_outbox}, which is made when it
 * is missing. Immutable: each method returns one with one thing changed.
 *
 * <pre>{@code
 * Secret password = arguments.secret("password");
 * Database results = Database.at(arguments.text("database")).login("cairn", password);
 * totals.sink("totals", 1, results.upsert(Total.class, "totals", "station"));
 * }</pre>
 */
public final class Database {
  private final Login login;
  private final BadRecordPolicy policy;
  private final String deadLetterTable;

  private Database(Login login, BadRecordPolicy policy, String deadLetterTable) {
    this.login = login;
    this.policy = policy;
    this.deadLetterTable = deadLetterTable;
  }

  /**
   * A database by its address.
   *
   * @param url as its driver wants it, such as {@code jdbc:postgresql://host/name}
   */
  public static Database at(String url) {
    if (!url.startsWith("jdbc:")) { // It is not repeated, because it may hold a password.
      throw new IllegalArgumentException(
          "the address of a database must begin with jdbc:, as in jdbc:postgresql://host/name");
    }
    return new Database(new Login(url), BadRecordPolicy.fail(), DeadLetterTable.DEFAULT_NAME);
  }

  public Database login(String user, Secret password) {
    return new Database(login.as(user, password), policy, deadLetterTable);
  }

  /** Sets a property of the driver. */
  public Database property(String name, String value) {
    return new Database(login.with(name, value), policy, deadLetterTable);
  }

  /**
   * Chooses what the sinks that are made from the result do with a row that the database refuses
   * because of its values. By default the task fails. {@code cairn job bad-records} overrides the
   * choice for a running job.
   */
  public Database onBadRecord(BadRecordPolicy policy) {
    return new Database(login, policy, deadLetterTable);
  }

  /**
   * Names the table for dead letters, in place of {@code cairn_dead_letters}. It is made at the
   * first dead letter if it is missing. Whether there are any, {@link #onBadRecord} says.
   */
  public Database deadLetterTable(String table) {
    if (table.isBlank()) {
      throw new IllegalArgumentException("the table for dead letters needs a name");
    }
    return new Database(login, policy, table);
  }

  /**
   * Writes each record as a new row. Columns are known by the names of the record's components:
   * {@code delayMinutes} is {@code delay_minutes} or {@code delayminutes}, whichever the table has.
   */
  public <T extends Record> Supplier<Sink<T>> insert(Class<T> type, String table) {
    return sink(type, Writing.insert(table, RowForm.names(type)));
  }

  /**
   * Writes each record over the row that has the same key, or as a new one. PostgreSQL, H2, SQLite,
   * MySQL and MariaDB can; for others say {@link #execute}. A record with an empty key component is
   * a bad record, unless the index is {@code NULLS NOT DISTINCT} in PostgreSQL.
   *
   * @param keys components of the record; the table has a unique index on their columns
   */
  public <T extends Record> Supplier<Sink<T>> upsert(Class<T> type, String table, String... keys) {
    return sink(type, Writing.upsert(table, RowForm.names(type), checked(type, table, keys)));
  }

  /**
   * Applies changes to a table in their order, so that it becomes a copy of the table that they
   * come from. A complete upsert is written as by {@link #upsert}, an incomplete one updates the
   * columns that it knows, and a delete removes the row of its key if there is one.
   *
   * @param keys components of the record; the table has a unique index on their columns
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
            type.getSimpleName() + " has no component '" + key + "', but " + names);
      }
    }
    if (keys.length == 0) {
      throw new IllegalArgumentException("upsert into " + table + " needs a key");
    }
    return List.of(keys);
  }

  /**
   * Executes a statement for each record.
   *
   * @param sql in which {@code :component} stands for a component of the record
   */
  public <T extends Record> Supplier<Sink<T>> execute(Class<T> type, String sql) {
    NamedSql statement = NamedSql.parse(sql);
    List<String> names = RowForm.names(type);
    for (String name : statement.names()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            ":%s in \"%s\": %s has no such component, but %s"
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

  BadRecordPolicy policy() {
    return policy;
  }

  String deadLetters() {
    return deadLetterTable;
  }

  /** Its address, without what may be secret. */
  @Override
  public String toString() {
    return login.toString();
  }
}
