package io.cairn.connect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * Checks the settings of a connector, and creates objects of the classes that the settings name.
 */
final class Settings {
  /**
   * The settings of Kafka Connect's runtime that have no effect in Cairn, each with the
   * explanation.
   */
  private static final Map<String, String> RUNTIME_SETTINGS =
      Map.of(
          "connector.class", "the class is given to Connector.of",
          "key.converter", "nothing is converted, as nothing is written to Kafka",
          "value.converter", "nothing is converted, as nothing is written to Kafka",
          "header.converter", "nothing is converted, as nothing is written to Kafka",
          "topics", "the topic is given to Connector.sink",
          "errors.tolerance", "Connector.onBadRecord says what happens to a bad record",
          "errors.deadletterqueue", "Connector.deadLetters says where bad records go",
          "exactly.once.support", "offsets are always part of the checkpoint",
          "transaction.boundary", "offsets are always part of the checkpoint",
          "offsets.storage.topic", "offsets are always part of the checkpoint");

  /**
   * Matches the validation errors that are caused by an unreachable server rather than by a wrong
   * setting. Validation returns only text, so there is no other way to tell the two causes apart.
   */
  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "(?i)connection.*(refused|reset|attempt failed)|timed out|unreachable|no route to host"
              + "|communications link failure|is (starting up|shutting down)");

  private Settings() {}

  /** Refuses a setting that Cairn would ignore. */
  static void check(String name) {
    RUNTIME_SETTINGS.forEach(
        (foreign, why) -> {
          if (name.equals(foreign) || name.startsWith(foreign + ".")) {
            throw new IllegalArgumentException(
                "'%s' is a setting of Kafka Connect that has no effect here: %s. Leave it out"
                    .formatted(name, why));
          }
        });
  }

  /**
   * Creates an instance of a class from the job's jar.
   *
   * @param what describes the object in error messages, such as "the connector"
   * @throws IOException if the class is missing, is of another kind or cannot be instantiated
   */
  static <C> C instantiate(String type, Class<C> kind, String what) throws IOException {
    try {
      return Class.forName(type, true, Settings.class.getClassLoader())
          .asSubclass(kind)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ClassNotFoundException e) {
      throw new IOException(
          "%s %s is not in the job's jar: add the artifact that has it to the job's dependencies"
              .formatted(what, type),
          e);
    } catch (ClassCastException e) {
      throw new IOException("%s is not a %s".formatted(type, kind.getSimpleName()), e);
    } catch (ReflectiveOperationException | LinkageError e) {
      Throwable why = e.getCause() == null ? e : e.getCause();
      throw new IOException("%s %s cannot be instantiated: %s".formatted(what, type, why), e);
    }
  }

  /**
   * Lets a connector validate its settings without starting it. Most connectors contact their
   * server for this.
   */
  static void preflight(
      io.cairn.connect.Connector described,
      Class<? extends Connector> kind,
      Map<String, String> settings)
      throws IOException {
    Connector connector = instantiate(described.type(), kind, "the connector");
    Failures failures = described.failures(settings);
    try {
      validate(connector, settings, failures);
    } catch (RuntimeException e) {
      throw failures.failure(described + " cannot check its settings", e);
    }
  }

  /**
   * Lets a connector validate its settings.
   *
   * @throws IOException if any settings are wrong; the message names each of them
   * @throws RetriableException if the connector needs its server for the validation and cannot
   *     reach it
   */
  static void validate(Connector connector, Map<String, String> settings, Failures failures)
      throws IOException {
    List<String> wrong = new ArrayList<>();
    try {
      for (ConfigValue value : connector.validate(settings).configValues()) {
        for (String message : value.errorMessages()) {
          wrong.add(message.contains(value.name()) ? message : value.name() + ": " + message);
        }
      }
    } catch (ConfigException e) {
      wrong.add(String.valueOf(e.getMessage()));
    }
    String message = failures.hide(String.join("; ", wrong));
    if (!wrong.isEmpty() && wrong.stream().allMatch(one -> UNREACHABLE.matcher(one).find())) {
      throw new RetriableException(message);
    }
    if (!wrong.isEmpty()) {
      throw new IOException(
          "the connector rejects its settings; change them with Connector.set: " + message);
    }
  }
}
