package io.cairn.process.config;

import io.cairn.process.HostPort;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Gives typed access to one section of a configuration file. A process reads every key that it
 * knows and then calls {@link #rejectUnknownKeys}, which reports any other key as an error.
 *
 * <p>The methods throw a {@link ConfigException} if a value has the wrong type or is out of range,
 * or if a required value is missing. The exception names the file, the line and the key. This class
 * is meant for use at start-up and is not thread-safe.
 */
public final class ConfigSection {
  private final ConfigNode node;
  private final Set<String> known = new LinkedHashSet<>();
  private final List<ConfigSection> children = new ArrayList<>();

  ConfigSection(ConfigNode node) {
    this.node = node;
  }

  /** Returns whether the section contains the key. */
  public boolean has(String key) {
    known.add(key);
    return node.entries().containsKey(key);
  }

  /**
   * Returns a required text. Numbers and booleans are returned as written. {@code ${NAME}} is
   * replaced by the value of that environment variable.
   */
  public String text(String key) {
    known.add(key);
    String value = node.text(node.pathOf(key), require(key, "a text"));
    if (value.isBlank()) {
      throw invalid(key, "should not be blank");
    }
    return value;
  }

  /** Returns a text, or {@code otherwise} if the key is absent. */
  public String text(String key, String otherwise) {
    return has(key) ? text(key) : otherwise;
  }

  /**
   * Returns a required path. A relative path is returned as written, for the caller to resolve.
   *
   * <p>A leading {@code ~/} means the {@link HomeDirectory}. Older releases did not expand it, and
   * created a directory that is literally named {@code ~}. To keep such installations working, the
   * path is not expanded if it exists as written.
   */
  public Path path(String key) {
    String written = text(key);
    try {
      Path literal = Path.of(written);
      if (!written.startsWith("~") || Files.exists(literal)) {
        return literal;
      }
      if (!written.startsWith("~/")) {
        throw invalid(
            key, "'" + written + "': write the full path; ~ is supported only in the form ~/");
      }
      return Path.of(HomeDirectory.path().toString(), written.substring(1));
    } catch (InvalidPathException e) {
      throw invalid(key, "is not a path: " + e.getMessage());
    }
  }

  /** Returns a required integer from {@code min} to {@code max}. */
  public int integer(String key, int min, int max) {
    return (int) number(key, min, max);
  }

  /** Returns an integer from {@code min} to {@code max}, or {@code otherwise} if it is absent. */
  public int integer(String key, int min, int max, int otherwise) {
    return has(key) ? integer(key, min, max) : otherwise;
  }

  /** Returns a required long from {@code min} to {@code max}. */
  public long number(String key, long min, long max) {
    known.add(key);
    String what = "a whole number in " + min + ".." + max;
    Node value = require(key, what);
    if (!(value instanceof ScalarNode scalar) || !Tag.INT.equals(value.getTag())) {
      throw node.wrongType(value, node.pathOf(key), what, Tag.INT);
    }
    String digits = scalar.getValue().replace("_", "");
    long number;
    try {
      number = Long.decode(digits.startsWith("0") && digits.length() > 1 ? "x" : digits);
    } catch (NumberFormatException e) {
      throw node.wrongType(value, node.pathOf(key), what + " in decimal digits");
    }
    if (number < min || number > max) {
      throw node.wrongType(value, node.pathOf(key), what);
    }
    return number;
  }

  /** Returns a long from {@code min} to {@code max}, or {@code otherwise} if it is absent. */
  public long number(String key, long min, long max, long otherwise) {
    return has(key) ? number(key, min, max) : otherwise;
  }

  /** Returns a duration that is written in milliseconds, or {@code otherwise} if it is absent. */
  public Duration millis(String key, Duration min, Duration max, Duration otherwise) {
    return Duration.ofMillis(number(key, min.toMillis(), max.toMillis(), otherwise.toMillis()));
  }

  /** Returns a boolean, or {@code otherwise} if the key is absent. */
  public boolean bool(String key, boolean otherwise) {
    if (!has(key)) {
      return otherwise;
    }
    Node value = require(key, "true or false");
    String word = value instanceof ScalarNode scalar ? scalar.getValue() : "";
    if (!Tag.BOOL.equals(value.getTag()) || !(word.equals("true") || word.equals("false"))) {
      throw node.wrongType(value, node.pathOf(key), "true or false", Tag.BOOL);
    }
    return word.equals("true");
  }

  /** Returns a required address of the form {@code host:port}. */
  public HostPort hostPort(String key) {
    try {
      return HostPort.parse(text(key));
    } catch (IllegalArgumentException e) {
      throw invalid(key, e.getMessage() + " (for example \"127.0.0.1:7101\")");
    }
  }

  /** Returns a required subsection. */
  public ConfigSection section(String key) {
    known.add(key);
    Node value = require(key, "a section of 'key: value' lines");
    return adopt(node.child(node.pathOf(key), value));
  }

  /** Returns a subsection, or empty if the key is absent. */
  public Optional<ConfigSection> sectionIfPresent(String key) {
    return has(key) ? Optional.of(section(key)) : Optional.empty();
  }

  /** Returns a required, non-empty list of sections. */
  public List<ConfigSection> sections(String key) {
    List<ConfigSection> result = new ArrayList<>();
    for (Node item : items(key, "a list of sections")) {
      result.add(adopt(node.child(node.pathOf(key) + "[" + result.size() + "]", item)));
    }
    return List.copyOf(result);
  }

  /** Returns a required, non-empty list of texts. */
  public List<String> texts(String key) {
    List<String> result = new ArrayList<>();
    for (Node item : items(key, "a list of texts")) {
      result.add(node.text(node.pathOf(key) + "[" + result.size() + "]", item));
    }
    return List.copyOf(result);
  }

  /**
   * Returns the keys and values of a subsection as a map, in the order of the file. The subsection
   * may have any keys. The map is empty if the subsection is absent.
   */
  public Map<String, String> textMap(String key) {
    Map<String, String> result = new LinkedHashMap<>();
    if (has(key)) {
      ConfigNode inner = node.child(node.pathOf(key), require(key, "a section"));
      for (Map.Entry<String, ConfigNode.Entry> entry : inner.entries().entrySet()) {
        String where = inner.pathOf(entry.getKey());
        result.put(entry.getKey(), inner.scalar(where, entry.getValue().value(), "a text"));
      }
    }
    return result;
  }

  /** Throws if this section or any of its subsections has a key that was never read. */
  public void rejectUnknownKeys() {
    for (Map.Entry<String, ConfigNode.Entry> entry : node.entries().entrySet()) {
      if (!known.contains(entry.getKey())) {
        String hint =
            NearestWord.of(entry.getKey(), known)
                .map(words -> "did you mean " + words + "?")
                .orElse("the keys here are: " + String.join(", ", known));
        throw node.fault(
            entry.getValue().key(), node.pathOf(entry.getKey()), "is not a known key; " + hint);
      }
    }
    children.forEach(ConfigSection::rejectUnknownKeys);
  }

  /**
   * Returns an exception for a value that the caller finds invalid, such as a port that is already
   * in use.
   */
  public ConfigException invalid(String key, String what) {
    return node.fault(key, what);
  }

  /**
   * Returns a required value. If the key is missing but the section has a similar unknown key, the
   * error suggests that this is a misspelling.
   */
  private Node require(String key, String what) {
    if (node.entries().containsKey(key)) {
      return node.require(key, what);
    }
    Set<String> others = new LinkedHashSet<>(node.entries().keySet());
    others.removeAll(known);
    String hint =
        NearestWord.of(key, others)
            .map(other -> "; is " + other + " a misspelling of this key?")
            .orElse("");
    throw node.fault(key, "is missing; it should be " + what + hint);
  }

  private List<Node> items(String key, String what) {
    known.add(key);
    Node value = require(key, what);
    if (!(value instanceof SequenceNode list)) {
      throw node.wrongType(value, node.pathOf(key), what);
    }
    if (list.getValue().isEmpty()) {
      throw invalid(key, "should not be empty; it should be " + what);
    }
    return list.getValue();
  }

  private ConfigSection adopt(ConfigNode child) {
    ConfigSection section = new ConfigSection(child);
    children.add(section);
    return section;
  }
}
