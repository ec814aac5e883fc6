package io.cairn.jdbc;

import io.cairn.api.Secret;
import io.cairn.api.Sink;
import io.cairn.api.outbox.Outbox;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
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
  private final String url;
  private final Map<String, String> properties;
  private final Map<String, Secret> secrets;

  private Database(String url, Map<String, String> properties, Map<String, Secret> secrets) {
    this.url = url;
    this.properties = properties;
    this.secrets = secrets;
  }

  /**
   * A database by its address.
   *
   * @param url as its driver wants it, such as {@code jdbc:postgresql://host/name}
   */
  public static Database at(String url) {
    if (!url.startsWith("jdbc:")) {
      throw new IllegalArgumentException(
          "'" + url + "' is no address of a database; write jdbc:postgresql://host/name");
    }
    return new Database(url, Map.of(), Map.of());
  }

  public Database login(String user, Secret password) {
    Map<String, Secret> more = new TreeMap<>(secrets);
    more.put("password", password);
    return new Database(url, properties, more).property("user", user);
  }

  /** Sets a property of the driver. */
  public Database property(String name, String value) {
    Map<String, String> more = new TreeMap<>(properties);
    more.put(name, value);
    return new Database(url, more, secrets);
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
   * MySQL and MariaDB can; for others say {@link #execute}.
   *
   * @param keys components of the record; the table has a unique index on their columns
   */
  public <T extends Record> Supplier<Sink<T>> upsert(Class<T> type, String table, String... keys) {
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
    return sink(type, Writing.upsert(table, names, List.of(keys)));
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
    RowForm<T> form = new RowForm<>(type, writing.id());
    return new TableOutput<>(
        this,
        writing,
        () -> new Outbox<>(form::row, new RowOctets(), new TableStore(this, writing)));
  }

  /**
   * Connects.
   *
   * @throws IOException if the password is not there
   */
  Connection connect() throws SQLException, IOException {
    Properties given = new Properties();
    properties.forEach(given::setProperty);
    for (Map.Entry<String, Secret> secret : secrets.entrySet()) {
      given.setProperty(secret.getKey(), secret.getValue().value());
    }
    return DriverManager.getConnection(url, given);
  }

  /** Its address, without what may be secret. */
  @Override
  public String toString() {
    return url.replaceAll("[?;].*", "").replaceAll("//[^/@]*@", "//");
  }
}
