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
 * Looks at the replication slot that Debezium reads in PostgreSQL, through a connection of its own
 * with the connector's settings. It changes nothing. One thread looks; any thread may close.
 */
final class ReplicationSlot implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReplicationSlot.class);

  private static final String TIMEOUT_SECONDS = "10";

  /** Reads wal_status by way of JSON, because servers before version 13 lack that column. */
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
   * What the server says about the slot. Positions are log sequence numbers (LSNs).
   *
   * @param active whether a client reads it
   * @param lost whether the server has deleted log that the slot needs
   * @param confirmed the server sends no transaction that was committed before this position
   * @param sent how far the server has sent its log to the client; 0 if it does not say
   * @param end of the server's log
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

  /** Whether the settings say how to connect. */
  static boolean canBeReached(Map<String, String> settings) {
    return settings.containsKey("database.hostname")
        && settings.containsKey("database.dbname")
        && settings.getOrDefault("database.port", "5432").matches("\\d{1,5}")
        && !settings.containsKey("database.connection.factory.class");
  }

  /** The slot as it is now; empty if the server has none of this name. */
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
      Driver driver = Settings.made("org.postgresql.Driver", Driver.class, "the driver");
      open = driver.connect("jdbc:postgresql://" + server, properties);
      connection = open;
    }
    return open;
  }

  /** A position as PostgreSQL writes it. */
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
      log.debug("the connection to {} does not close well", server, e);
    }
  }

  @Override
  public String toString() {
    return "the replication slot '" + name + "'";
  }
}
