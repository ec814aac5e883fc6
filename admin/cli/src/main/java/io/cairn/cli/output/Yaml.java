package io.cairn.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.process.text.VisibleText;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Converts a JSON tree to YAML, and keeps the order of its keys. */
public final class Yaml {
  private static final ObjectMapper PLAIN = new ObjectMapper();

  /** Matches an unpaired surrogate. JSON can represent one, but YAML cannot. */
  private static final Pattern HALF = Pattern.compile("\\p{Cs}");

  private Yaml() {}

  /** Returns the tree as one YAML document. */
  public static String of(JsonNode tree) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setSplitLines(false);
    options.setDereferenceAliases(true);
    options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    Object data = PLAIN.convertValue(tree, Object.class);
    String yaml = new org.yaml.snakeyaml.Yaml(new Texts(options), options).dump(data);
    return VisibleText.yaml(yaml);
  }

  /**
   * Puts a string in double quotes if it contains invisible characters, because YAML allows escape
   * codes only inside double quotes.
   */
  private static final class Texts extends Representer {
    private Texts(DumperOptions options) {
      super(options);
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
      String whole = HALF.matcher(value).replaceAll("\ufffd");
      String line = whole.replace("\n", "");
      boolean hidden = !VisibleText.of(line).equals(line);
      return super.representScalar(tag, whole, hidden ? ScalarStyle.DOUBLE_QUOTED : style);
    }
  }
}
