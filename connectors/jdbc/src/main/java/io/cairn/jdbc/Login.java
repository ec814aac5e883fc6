package io.cairn.jdbc;

import io.cairn.api.Secret;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What it takes to connect to a database. Immutable. */
final class Login {
  /** A call that is not answered by then has failed, where the driver can say so. */
  static final int TIMEOUT_SECONDS = 60;

  /** Shorter, so that the alarm about a server that does not answer has its cause early. */
  private static final int CONNECT_SECONDS = 20;

  private final Address address;
  private final Map<String, String> properties;
  private final @Nullable Secret password;

  Login(String url) {
    this(new Address(url), Map.of(), null);
  }

  private Login(Address address, Map<String, String> properties, @Nullable Secret password) {
    this.address = address;
    this.properties = properties;
    this.password = password;
  }

  Login as(String user, Secret secret) {
    return new Login(address, properties, secret).with("user", user);
  }

  Login with(String name, String value) {
    Map<String, String> more = new TreeMap<>(properties);
    more.put(name, value);
    return new Login(address, more, password);
  }

  /** Whether the job has given a value to a setting of the driver. */
  boolean sets(String name) {
    return address.sets(name) || properties.keySet().stream().anyMatch(name::equalsIgnoreCase);
  }

  /** As far as the address tells; a connection tells for certain. */
  Dialect dialect() {
    return Dialect.of(address.scheme());
  }

  /**
   * Connects, within a time limit.
   *
   * @throws IOException if the password is not there, or the database may answer later
   * @throws IllegalStateException if trying again would not help
   */
  Connection connect() throws IOException {
    if (List.of("postgresql", "mariadb").contains(address.scheme())
        && address.hasLoginBeforeHost()) {
      throw new IllegalStateException(
          this + ": the driver reads no user or password before the host; use Database.login");
    }
    try {
      if (address.scheme().equals("postgresql")) {
        // This driver logs a URL that it cannot read, so it gets one without settings first.
        var unused = DriverManager.getDriver(address.url().replaceFirst("(?s)\\?.*", ""));
      }
      var unused = DriverManager.getDriver(address.url());
    } catch (SQLException none) {
      throw new IllegalStateException(
          this
              + ": no JDBC driver accepts this address; check its form, and that the job's jar"
              + " holds the driver with its META-INF/services/java.sql.Driver");
    }
    Properties given = new Properties();
    timeouts().forEach((name, value) -> given.setProperty(name, value.toString()));
    properties.forEach(given::setProperty);
    if (password != null) {
      given.setProperty("password", password.value());
    }
    try {
      return DriverManager.getConnection(address.url(), given);
    } catch (SQLException e) {
      throw Failures.ofConnecting(this, e);
    } catch (RuntimeException e) {
      throw new IllegalStateException(this + ": the driver cannot connect: " + hideIn("" + e));
    }
  }

  /** JDBC's own timeout for logins is one for the whole process, so each driver is told its way. */
  private Map<String, Integer> timeouts() {
    int connectMillis = CONNECT_SECONDS * 1_000;
    int readMillis = TIMEOUT_SECONDS * 1_000;
    Map<String, Integer> all =
        new TreeMap<>(
            switch (address.scheme()) {
              case "postgresql" ->
                  Map.of("loginTimeout", CONNECT_SECONDS, "socketTimeout", TIMEOUT_SECONDS);
              case "mariadb", "mysql" ->
                  Map.of("connectTimeout", connectMillis, "socketTimeout", readMillis);
              case "sqlserver" -> Map.of("socketTimeout", readMillis);
              case "oracle" ->
                  Map.of(
                      "oracle.net.CONNECT_TIMEOUT", connectMillis,
                      "oracle.jdbc.ReadTimeout", readMillis);
              case "h2" ->
                  address.url().matches("jdbc:h2:(tcp|ssl):.*")
                      ? Map.of("NETWORK_TIMEOUT", readMillis)
                      : Map.<String, Integer>of();
              default -> Map.<String, Integer>of();
            });
    all.keySet().removeIf(this::sets);
    return all;
  }

  /** Removes all passwords from the words of a driver. */
  String hideIn(String words) {
    List<String> secrets = new ArrayList<>();
    properties.forEach(
        (name, value) -> {
          if (Address.isSecret(name)) {
            secrets.add(value);
          }
        });
    if (password != null) {
      try {
        secrets.add(password.value());
      } catch (IOException gone) {
        return "the driver's words are left out, because " + gone.getMessage();
      }
    }
    return address.hideIn(words, secrets);
  }

  /** Names the server in alarms, such as {@code PostgreSQL at host:5432/name}. */
  String describe() {
    String product =
        switch (address.scheme()) {
          case "postgresql" -> "PostgreSQL";
          case "mariadb" -> "MariaDB";
          case "mysql" -> "MySQL";
          case "h2" -> "H2";
          case "sqlite" -> "SQLite";
          default -> "the " + address.scheme() + " database";
        };
    return address.place().isEmpty() ? product : product + " at " + address.place();
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
