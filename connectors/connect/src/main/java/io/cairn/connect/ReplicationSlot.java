package io.cairn.connect;

import java.io.IOException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the state of the PostgreSQL replication slot that Debezium reads. It opens its own
 * connection with the connector's settings, and changes nothing. Only one thread may query. Any
 * thread may close it.
 */
final class ReplicationSlot implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReplicationSlot.class);

  private static final String TIMEOUT_SECONDS = "10";

  /**
   * The query reads {@code wal_status} through JSON, because servers before version 13 lack that
   * column.
   */
  private static final String QUERY =
      """
      select s.active, to_jsonb(s) ->> 'wal_status', s.confirmed_flush_lsn - '0/0',
             r.sent_lsn - '0/0',
             case when pg_is_in_recovery() then pg_last_wal_replay_lsn()
                  else pg_current_wal_flush_lsn() end - '0/0'
      from pg_replication_slots s left join pg_stat_replication r on r.pid = s.active_pid
      where s.slot_name = ?""";

  private final String name;
  private final String server;
  private final Properties properties = new Properties();
  private volatile @Nullable Connection connection;

  /**
   * The state of the slot. Positions are log sequence numbers (LSNs).
   *
   * @param active whether a client is reading the slot
   * @param lost whether the server has deleted log segments that the slot needs
   * @param confirmed the position that the client has confirmed. Transactions that committed before
   *     it are never sent again.
   * @param sent how far the server has sent its log to the client, or 0 if that is unknown
   * @param end the end of the server's log
   */
  record State(boolean active, boolean lost, long confirmed, long sent, long end) {}

  ReplicationSlot(Map<String, String> settings) {
    name = settings.getOrDefault("slot.name", "debezium");
    server =
        "%s:%s/%s"
            .formatted(
                settings.get("database.hostname"),
                settings.getOrDefault("database.port", "5432"),
                settings.get("database.dbname"));
    properties.setProperty("loginTimeout", TIMEOUT_SECONDS);
    properties.setProperty("socketTimeout", TIMEOUT_SECONDS);
    properties.setProperty("ApplicationName", "Cairn slot check");
    for (String prefix : List.of("database.", "driver.")) {
      settings.forEach(
          (setting, value) -> {
            if (setting.startsWith(prefix)) {
              properties.setProperty(setting.substring(prefix.length()), value);
            }
          });
    }
    List.of("hostname", "port", "dbname").forEach(properties::remove);
  }

  /** Returns whether the settings contain everything that this class needs to connect. */
  static boolean canBeReached(Map<String, String> settings) {
    return settings.containsKey("database.hostname")
        && settings.containsKey("database.dbname")
        && settings.getOrDefault("database.port", "5432").matches("\\d{1,5}")
        && !settings.containsKey("database.connection.factory.class");
  }

  /** Returns the current state of the slot, or nothing if the server has no slot with this name. */
  Optional<State> state() throws SQLException, IOException {
    try (PreparedStatement query = connection().prepareStatement(QUERY)) {
      query.setString(1, name);
      try (ResultSet row = query.executeQuery()) {
        return row.next()
            ? Optional.of(
                new State(
                    row.getBoolean(1),
                    "lost".equals(row.getString(2)),
                    row.getLong(3),
                    row.getLong(4),
                    row.getLong(5)))
            : Optional.empty();
      }
    } catch (SQLException e) {
      close();
      throw e;
    }
  }

  private Connection connection() throws SQLException, IOException {
    Connection open = connection;
    if (open == null) {
      Driver driver = Settings.instantiate("org.postgresql.Driver", Driver.class, "the driver");
      open = driver.connect("jdbc:postgresql://" + server, properties);
      connection = open;
    }
    return open;
  }

  /** Formats a log position as PostgreSQL does. */
  static String lsn(long position) {
    return "%X/%X".formatted(position >>> 32, position & 0xFFFF_FFFFL);
  }

  @Override
  public void close() {
    Connection open = connection;
    connection = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (SQLException e) {
      log.debug("the connection to {} did not close cleanly", server, e);
    }
  }

  @Override
  public String toString() {
    return "the replication slot '" + name + "'";
  }
}
