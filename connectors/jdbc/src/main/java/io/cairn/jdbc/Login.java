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

/**
 * The address, driver properties and password with which a sink connects to a database. This class
 * is immutable.
 */
final class Login {
  /**
   * A call fails if the server has not answered within this time, provided that the driver supports
   * timeouts.
   */
  static final int TIMEOUT_SECONDS = 60;

  /**
   * The timeout for connecting. It is shorter than {@link #TIMEOUT_SECONDS}, so that an
   * unresponsive server causes an error early. Cairn's alarm about the stuck output can then name
   * that error.
   */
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

  /** Returns whether the job has set the given driver setting, in the URL or as a property. */
  boolean sets(String name) {
    return address.sets(name) || properties.keySet().stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Returns the dialect that the URL suggests. Only an open connection can tell for certain. */
  Dialect dialect() {
    return Dialect.of(address.scheme());
  }

  /**
   * Opens a connection, within a time limit.
   *
   * @throws IOException if the password cannot be read, or the database is temporarily unavailable
   * @throws IllegalStateException if trying again would not help
   */
  Connection connect() throws IOException {
    if (List.of("postgresql", "mariadb").contains(address.scheme())
        && address.hasLoginBeforeHost()) {
      throw new IllegalStateException(
          this + ": the driver does not accept user:password@host; use Database.login");
    }
    try {
      if (address.scheme().equals("postgresql")) {
        // PostgreSQL's driver logs any URL that it cannot parse. So the URL is first tested without
        // its settings, which may hold a password.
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

  /**
   * Returns the timeout properties for this driver. JDBC's own login timeout is not used, because
   * it applies to the whole process.
   */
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

  /** Removes all passwords from a driver's message. */
  String hideIn(String message) {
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
        return "the driver's message is omitted, because " + gone.getMessage();
      }
    }
    return address.hideIn(message, secrets);
  }

  /** Returns the name of the server for alarms, such as {@code PostgreSQL at host:5432/name}. */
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
