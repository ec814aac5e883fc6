package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Makes each new connector join {@link ConnectorLifecycleIT}. It reads the sources, so that it also
 * finds a connector in a module on which this one does not depend.
 */
class ShippedConnectorsTest {
  private static final Pattern CONNECTOR =
      Pattern.compile(
          "(?m)^[ a-z]*(?:class|record) (\\w+)[^{;]*\\simplements(?:[^{;]*,)?\\s+"
              + "(?:\\w*Source|\\w*Sink|OutboxStore)<");

  @Test
  void everySourceAndSinkGoesThroughAJobsLife() throws IOException {
    Set<String> tested = new TreeSet<>(Set.of("Outbox")); // It is tested with each of its stores.
    Stream.concat(
            ConnectorLifecycleIT.onEachChange().stream(), ConnectorLifecycleIT.atNight().stream())
        .forEach(
            pair -> tested.addAll(List.of(pair.from().implementation, pair.to().implementation)));
    Set<String> shipped = connectorsOf(Path.of("../../job-api"));
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path module : modules.filter(one -> Files.exists(one.resolve("pom.xml"))).toList()) {
        shipped.addAll(connectorsOf(module));
      }
    }
    assertEquals(shipped, tested, "add the connector to LifecycleJob and ConnectorLifecycleIT");
  }

  private static Set<String> connectorsOf(Path module) throws IOException {
    Set<String> found = new TreeSet<>();
    try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        CONNECTOR.matcher(Files.readString(file)).results().forEach(one -> found.add(one.group(1)));
      }
    }
    return found;
  }
}
