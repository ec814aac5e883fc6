package io.cairn.chaos.faults.servers;

import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.process.FreePorts;
import io.cairn.process.HostPort;
import io.cairn.servers.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A PostgreSQL server that can be made to fail. It holds the table to which a job writes its
 * results. Jobs connect through a proxy that injects network faults. The table has no unique index,
 * so that duplicate results are stored and can be detected.
 */
public final class FaultyPostgres implements FaultyServer {
  /** The name of the results table. */
  public static final String TABLE = "results";

  /**
   * The bandwidth of each throttled connection. It is about a third of the rate at which one
   * instance of the job's sink normally sends.
   */
  private static final long THROTTLED_BYTES_PER_SECOND = 400;

  private static final String UNDEFINED_TABLE = "42P01";

  private final PostgresServer server;
  private final FaultNetwork network;
  private final HostPort front;
  private final AtomicLong delivered = new AtomicLong();

  private FaultyPostgres(PostgresServer server, FaultNetwork network, HostPort front) {
    this.server = server;
    this.network = network;
    this.front = front;
  }

  static FaultyPostgres start(Path directory, FaultNetwork network) throws Exception {
    HostPort front = new HostPort("127.0.0.1", FreePorts.find(1).get(0));
    FaultyPostgres postgres = new FaultyPostgres(PostgresServer.start(directory), network, front);
    try {
      URI direct = URI.create(postgres.server.url().substring("jdbc:".length()));
      network.front(postgres.name(), front, new HostPort(direct.getHost(), direct.getPort()));
      postgres.execute(
          "create table %s (item text check (item not like '%s%%'), start bigint,"
                  .formatted(TABLE, postgres.refusedPrefix())
              + " events bigint, total bigint, padding text)");
      return postgres;
    } catch (IOException | SQLException e) {
      postgres.close();
      throw e;
    }
  }

  /** Returns the JDBC URL for jobs. */
  public String url() {
    return server.url().replaceFirst("//[^/]+/", "//" + front + "/");
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public HostPort address() {
    return front;
  }

  @Override
  public void crash() throws IOException {
    server.close();
  }

  @Override
  public void restart() throws IOException, InterruptedException {
    server.crash();
  }

  /**
   * While the server is read-only, writers get the error 25006, as they do from a primary that has
   * become a standby.
   */
  @Override
  public void setReadOnly(boolean readOnly) throws SQLException {
    execute("alter system set default_transaction_read_only = " + readOnly);
    execute("select pg_reload_conf()");
  }

  /** PostgreSQL has no quotas, so the proxy limits the bandwidth. */
  @Override
  public void setThrottled(boolean throttled) {
    network.set(
        Servers.linksOf(this),
        throttled ? LinkState.narrow(THROTTLED_BYTES_PER_SECOND) : LinkState.HEALTHY);
  }

  @Override
  public long delivered() {
    try {
      long rows = query("select count(*) from " + TABLE, row -> row.getLong(1)).get(0);
      return delivered.accumulateAndGet(rows, Math::max);
    } catch (SQLException down) {
      return delivered.get();
    }
  }

  @Override
  public List<Result> results() throws SQLException {
    return query(
        "select item, start, events, total from " + TABLE,
        row -> new Result(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4)));
  }

  @Override
  public List<Result> deadLetters() throws SQLException {
    try {
      return query(
          "select row_json from cairn_dead_letters", row -> ResultJson.result(row.getString(1)));
    } catch (SQLException e) {
      if (UNDEFINED_TABLE.equals(e.getSQLState())) {
        return List.of(); // The sink creates the table only when it writes its first dead letter.
      }
      throw e;
    }
  }

  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  private <T> List<T> query(String sql, RowReader<T> reader) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<T> all = new ArrayList<>();
      while (rows.next()) {
        all.add(reader.read(rows));
      }
      return all;
    }
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url() + "&socketTimeout=60");
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
