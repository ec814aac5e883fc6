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

/** What a connector is told, and whether it can work with that. */
final class Settings {
  /** Of Kafka Connect itself, with what takes their place. */
  private static final Map<String, String> FOREIGN =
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

  /** Validation gives only text, so this is all that tells an outage from a wrong setting. */
  private static final Pattern UNREACHABLE =
      Pattern.compile(
          "(?i)connection.*(refused|reset|attempt failed)|timed out|unreachable|no route to host"
              + "|communications link failure|is (starting up|shutting down)");

  private Settings() {}

  /** Refuses what would be ignored. */
  static void check(String name) {
    FOREIGN.forEach(
        (foreign, why) -> {
          if (name.equals(foreign) || name.startsWith(foreign + ".")) {
            throw new IllegalArgumentException(
                "'%s' is a setting of Kafka Connect that means nothing here: %s. Leave it out"
                    .formatted(name, why));
          }
        });
  }

  /**
   * Makes an object of a class that the job has brought.
   *
   * @param what it is, for people
   * @throws IOException if the job lacks it, or it is something else
   */
  static <C> C made(String type, Class<C> kind, String what) throws IOException {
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
      throw new IOException("%s is no %s".formatted(type, kind.getSimpleName()), e);
    } catch (ReflectiveOperationException | LinkageError e) {
      Throwable why = e.getCause() == null ? e : e.getCause();
      throw new IOException("%s %s cannot be made: %s".formatted(what, type, why), e);
    }
  }

  /**
   * Has the connector judge its settings.
   *
   * @throws IOException naming each one that is wrong
   * @throws RetriableException if it asks its server in order to judge them, and cannot reach it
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
    String said = failures.hide(String.join("; ", wrong));
    if (!wrong.isEmpty() && wrong.stream().allMatch(one -> UNREACHABLE.matcher(one).find())) {
      throw new RetriableException(said);
    }
    if (!wrong.isEmpty()) {
      throw new IOException(
          "it cannot work with its settings; change them by Connector.set: " + said);
    }
  }
}
