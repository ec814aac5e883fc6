package io.cairn.process.config;

import io.cairn.process.text.VisibleText;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Wraps one YAML mapping of a configuration file. It looks up values by key, and creates errors
 * that name the file, the line and the key.
 */
final class ConfigNode {
  /** The YAML nodes of a key and its value. */
  record Entry(Node key, Node value) {}

  private final String file;
  private final String path;
  private final MappingNode mapping;
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  ConfigNode(String file, String path, MappingNode mapping) {
    this.file = file;
    this.path = path;
    this.mapping = mapping;
    for (NodeTuple tuple : mapping.getValue()) {
      Entry entry = new Entry(tuple.getKeyNode(), tuple.getValueNode());
      if (!(entry.key() instanceof ScalarNode scalar)) {
        throw fault(entry.key(), path, "a key should be a plain word");
      }
      Entry earlier = entries.putIfAbsent(scalar.getValue(), entry);
      if (earlier != null) {
        throw fault(
            entry.key(),
            pathOf(scalar.getValue()),
            "is given twice, first in line " + line(earlier.key()) + "; remove one");
      }
    }
  }

  Map<String, Entry> entries() {
    return entries;
  }

  /** Returns the value's node, or null if the key is absent. A key without a value is an error. */
  @Nullable Node find(String key) {
    Entry entry = entries.get(key);
    if (entry == null) {
      return null;
    }
    if (Tag.NULL.equals(entry.value().getTag())) {
      throw fault(entry.key(), pathOf(key), "has no value; write one or remove the key");
    }
    return entry.value();
  }

  Node require(String key, String what) {
    Node node = find(key);
    if (node == null) {
      throw fault(mapping, pathOf(key), "is missing; it should be " + what);
    }
    return node;
  }

  ConfigException fault(String key, String what) {
    Entry entry = entries.get(key);
    return fault(entry == null ? mapping : entry.value(), pathOf(key), what);
  }

  ConfigException fault(Node node, String where, String what) {
    String prefix = where.isEmpty() ? "" : where + ": ";
    return new ConfigException(file + ":" + line(node) + ": " + oneLine(prefix + what));
  }

  ConfigException wrongType(Node node, String where, String what) {
    return fault(node, where, "should be " + what + ", not " + describe(node));
  }

  /** Works like {@link #wrongType}, and says so if only the quotes around the value are wrong. */
  ConfigException wrongType(Node node, String where, String what, Tag wanted) {
    boolean quoted =
        node instanceof ScalarNode scalar
            && !scalar.isPlain()
            && wanted.equals(new Resolver().resolve(NodeId.scalar, scalar.getValue(), true));
    return quoted
        ? fault(
            node,
            where,
            "should be " + what + ", not the text " + describe(node) + "; remove the quotes")
        : wrongType(node, where, what);
  }

  ConfigNode child(String where, Node node) {
    if (node instanceof MappingNode inner) {
      return new ConfigNode(file, where, inner);
    }
    throw wrongType(node, where, "a section of 'key: value' lines");
  }

  String scalar(String where, Node node, String what) {
    if (node instanceof ScalarNode scalar && !Tag.NULL.equals(scalar.getTag())) {
      return scalar.getValue();
    }
    throw wrongType(node, where, what);
  }

  /** Returns a text value, with references to environment variables replaced by their values. */
  String text(String where, Node node) {
    String written = scalar(where, node, "a text");
    try {
      return Variables.filledIn(written, System::getenv);
    } catch (IllegalArgumentException e) {
      throw fault(node, where, String.valueOf(e.getMessage()));
    }
  }

  String pathOf(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  /** Escapes line breaks and control characters, because messages may quote the file's content. */
  static String oneLine(String text) {
    return VisibleText.of(text.strip());
  }

  static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  private static String describe(Node node) {
    if (node instanceof MappingNode) {
      return "a section";
    }
    if (node instanceof SequenceNode) {
      return "a list";
    }
    String value = node instanceof ScalarNode scalar ? scalar.getValue() : "";
    return value.isEmpty() ? "empty" : "'" + value + "'";
  }
}
