package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.metrics.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names at /metrics: Cairn's own are those of docs/metrics.md, which tests of the coordinator
 * and of the agent hold to the code; Java's are asked for.
 */
final class KnownMetrics {
  private static final Pattern DOCUMENTED = Pattern.compile("(?m)^\\| `(cairn_\\w+)` \\|");
  private static final Pattern SHOWN = Pattern.compile("(?m)^(\\w+)[{ ]");
  private static final Pattern USED = Pattern.compile("\\b(?:cairn|jvm|process|system)_\\w+");

  private KnownMetrics() {}

  /** Fails when an expression asks for something that no process tells. */
  static void assertKnown(String expressions) throws IOException {
    Set<String> known = new TreeSet<>();
    String document = Files.readString(Path.of("../../docs/metrics.md"), UTF_8);
    for (Matcher name = DOCUMENTED.matcher(document); name.find(); ) {
      known.add(name.group(1));
    }
    try (Metrics metrics = Metrics.ofThisProcess()) {
      for (Matcher name = SHOWN.matcher(metrics.page()); name.find(); ) {
        known.add(name.group(1));
      }
    }
    Set<String> used = new TreeSet<>();
    for (Matcher name = USED.matcher(expressions); name.find(); ) {
      used.add(name.group().replaceFirst("_seconds_(bucket|count|sum)$", "_seconds"));
    }
    assertTrue(used.size() > 5, used::toString);
    used.removeAll(known);
    assertEquals(Set.of(), used, "asked for, and told by no process");
  }
}
