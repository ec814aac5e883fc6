package io.cairn.process.config;

import io.cairn.process.text.ShortLine;
import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Lists the settings of a configuration file for a bug report. This class has no side effects.
 *
 * <p>Cairn's own settings name files with secrets, and hold none. Secrets can be in comments, in
 * environment variables, in URIs and in Hadoop's properties. So comments are dropped, variables are
 * not filled in, and a property's value is shown only if it is a boolean or a plain quantity.
 */
final class RedactedConfig {
  /** A real file has a few dozen settings. Aliases could multiply them without this limit. */
  private static final int MAX_LINES = 300;

  private static final int MAX_LINE_CHARS = 200;

  private static final Pattern HARMLESS_PROPERTY =
      Pattern.compile(
          "(?i)(?!.*(secret|pass|pwd|key|token|credential))"
              + ".*(: (true|false)"
              + "|(timeout|size|retries|max|replication|interval).*: \\d{1,10}[a-z]{0,2})");

  private RedactedConfig() {}

  /** Adds a line such as {@code members[0].id: c1} for each value below the node. */
  static void list(String path, @Nullable Node node, List<String> lines) {
    if (lines.size() >= MAX_LINES || path.length() > MAX_LINE_CHARS) {
      return;
    }
    if (node instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          list((path.isEmpty() ? "" : path + ".") + key.getValue(), entry.getValueNode(), lines);
        }
      }
    } else if (node instanceof SequenceNode items) {
      for (int i = 0; i < items.getValue().size(); i++) {
        list(path + "[" + i + "]", items.getValue().get(i), lines);
      }
    } else if (node instanceof ScalarNode value) {
      lines.add(
          ShortLine.cut(
              VisibleText.of(path + ": " + shown(path, value.getValue())), MAX_LINE_CHARS));
    }
  }

  private static String shown(String path, String value) {
    if (path.startsWith("hadoop.")) {
      boolean harmless =
          !value.contains(":") && HARMLESS_PROPERTY.matcher(path + ": " + value).matches();
      return harmless ? value : UrlPasswords.HIDDEN;
    }
    return value
        .replaceFirst("://.*@", "://" + UrlPasswords.HIDDEN + "@")
        .replaceFirst("\\?.*", "?" + UrlPasswords.HIDDEN);
  }
}
