package io.cairn.flink.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The list of Flink's tests that do not run on Cairn. A line that begins with {@code reason:} gives
 * the reason for the lines below it. Each of those names a class without {@code org.apache.flink},
 * and optionally a method after {@code #}. An asterisk stands for any text.
 */
final class Exceptions {
  static final String PREFIX = "org.apache.flink.";

  private static final String REASON = "reason:";

  private final List<Entry> entries = new ArrayList<>();

  /** One line of the list. {@code methods} is null if the whole class is left out. */
  record Entry(String line, Pattern classes, @Nullable Pattern methods, String reason) {}

  Exceptions() throws IOException {
    String reason = "";
    try (InputStream in = Exceptions.class.getResourceAsStream("/exceptions.txt")) {
      for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String[] parts = line.strip().split("#", 2);
        if (line.startsWith(REASON)) {
          reason = line.substring(REASON.length()).strip();
        } else if (!parts[0].isEmpty()) {
          Pattern methods = parts.length == 1 ? null : glob(parts[1]);
          entries.add(new Entry(line.strip(), glob(PREFIX + parts[0]), methods, reason));
        }
      }
    }
  }

  private static Pattern glob(String text) {
    return Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"));
  }

  List<Entry> entries() {
    return entries;
  }

  /** Returns the entry that leaves out a whole class. */
  Optional<Entry> of(String testClass) {
    return entries.stream()
        .filter(entry -> entry.methods == null && entry.classes.matcher(testClass).matches())
        .findFirst();
  }

  /** Returns the entry that leaves out one method. */
  Optional<Entry> of(String testClass, String method) {
    return entries.stream()
        .filter(entry -> entry.methods != null && entry.methods.matcher(method).matches())
        .filter(entry -> entry.classes.matcher(testClass).matches())
        .findFirst();
  }
}
