package io.cairn.process.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses a YAML configuration file and returns its top-level {@link ConfigSection}. */
public final class ConfigFile {
  /**
   * The maximum file size. A configuration has only a few dozen lines, so a file above this size
   * must be the wrong file.
   */
  private static final long MAX_BYTES = 1 << 20;

  /** Matches a no-break space in a line's indentation, after its key or after that key's colon. */
  private static final Pattern NO_BREAK_SPACE =
      Pattern.compile("[ -]*+(?:[\\w.-]++:?)?[\\u00a0\\u2007\\u202f]");

  private ConfigFile() {}

  /**
   * Reads and parses a file.
   *
   * @throws ConfigException if the file is missing, unreadable, empty or not a single YAML mapping
   */
  public static ConfigSection read(Path file) {
    return parse(file.toString(), text(file));
  }

  /**
   * Parses a text. Error messages use {@code name} as the file name.
   *
   * @throws ConfigException if the text is empty or not a single YAML mapping
   */
  public static ConfigSection parse(String name, String text) {
    Node root = compose(name, text);
    if (root == null) {
      throw new ConfigException(name + ": the file is empty; it should hold 'key: value' lines");
    }
    if (root instanceof MappingNode mapping) {
      return new ConfigSection(new ConfigNode(name, "", mapping));
    }
    refuseNoBreakSpace(name, text);
    throw new ConfigException(
        name + ":" + ConfigNode.line(root) + ": the file should hold 'key: value' lines");
  }

  /**
   * Returns the settings of a coordinator's or an agent's file without secrets, one in each line.
   *
   * @throws ConfigException if the file is missing, unreadable or not YAML
   */
  public static List<String> withoutSecrets(Path file) {
    List<String> lines = new ArrayList<>();
    RedactedConfig.list("", compose(file.toString(), text(file)), lines);
    return lines;
  }

  private static String text(Path file) {
    try {
      if (Files.isDirectory(file)) {
        throw new ConfigException(file + ": is a directory; name the configuration file");
      }
      if (Files.size(file) > MAX_BYTES) {
        throw new ConfigException(file + ": is larger than 1 MiB; is it a configuration file?");
      }
      MarkedText text = MarkedText.of(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return text.charset().newDecoder().decode(text.bytes()).toString();
    } catch (NoSuchFileException e) {
      throw new ConfigException(file + ": the configuration file does not exist");
    } catch (AccessDeniedException e) {
      throw new ConfigException(
          file + ": this user has no permission to read the configuration file");
    } catch (CharacterCodingException e) {
      throw new ConfigException(file + ": the configuration file is not UTF-8 text");
    } catch (IOException e) {
      throw new ConfigException(file + ": cannot be read: " + e.getMessage());
    }
  }

  private static @Nullable Node compose(String name, String text) {
    LoaderOptions options = new LoaderOptions();
    try {
      return new Composer(new ParserImpl(new StreamReader(text), options), new Resolver(), options)
          .getSingleNode();
    } catch (MarkedYAMLException e) {
      refuseNoBreakSpace(name, text);
      String line = e.getProblemMark() == null ? "" : ":" + (e.getProblemMark().getLine() + 1);
      throw new ConfigException(name + line + ": not YAML: " + ConfigNode.oneLine(e.getProblem()));
    } catch (YAMLException | IllegalArgumentException e) { // The second is for some malformed tags.
      throw new ConfigException(
          name
              + ": not YAML: "
              + ConfigNode.oneLine(String.valueOf(e.getMessage()).replaceAll("\\s+", " ")));
    }
  }

  /** Explains a text that cannot be parsed, if it has a character that only looks like a space. */
  private static void refuseNoBreakSpace(String name, String text) {
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher found = NO_BREAK_SPACE.matcher(lines.get(i));
      if (found.lookingAt()) {
        throw new ConfigException(
            "%s:%d: not YAML: column %d has a no-break space; replace it with an ordinary space"
                .formatted(name, i + 1, found.end()));
      }
    }
  }
}
