package io.cairn.process.text;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the operators of a Flink job the names that their author knows. Cairn's id for such an
 * operator ends with a hash, as {@code parse-20ba6b65} does, and the first line of its description
 * is its name in Flink. The dashboard's {@code names.js} shortens a name by the same rules.
 *
 * <p>This class is immutable.
 */
public final class OperatorNames {
  /** A longer name is shortened, so that two names fit into a line of a terminal. */
  private static final int MAX_CHARS = 32;

  private static final String ARROW = " -> ";
  private static final Pattern HASH = Pattern.compile("-[0-9a-f]{8}");

  /** Matches an id that is not part of a path, and captures it. */
  private static final String ID = "(?<![\\w/.=-])([a-z0-9-]{1,55}-[0-9a-f]{8})(?![\\w-])";

  /** Matches a suggested command or option. It keeps its ids, because it accepts no names. */
  private static final String COMMAND = "\\bcairn [^';\\n]*|--[a-z-]+ \\S+";

  private static final Pattern COMMAND_OR_ID = Pattern.compile(COMMAND + "|" + ID);

  private final Map<String, String> names;

  private OperatorNames(Map<String, String> names) {
    this.names = names;
  }

  /**
   * Takes the descriptions of a job's operators by their ids. Operators that share a name keep
   * their ids, because nothing else tells them apart.
   */
  public static OperatorNames of(Map<String, String> descriptions) {
    Map<String, String> names = new HashMap<>();
    descriptions.forEach((id, description) -> names.put(id, name(description)));
    Map<String, Integer> uses = new HashMap<>();
    names.values().forEach(name -> uses.merge(name, 1, Integer::sum));
    names.values().removeIf(name -> name.isEmpty() || uses.getOrDefault(name, 0) > 1);
    return new OperatorNames(names);
  }

  /** Returns false if {@link #in} would leave this text as it is, whatever the job. */
  public static boolean mayBeIn(String text) {
    return HASH.matcher(text).find();
  }

  /** Replaces the ids in a sentence. Its {@link PrivateText private parts} stay as they are. */
  public String in(String text) {
    return COMMAND_OR_ID
        .matcher(text)
        .replaceAll(
            found -> {
              boolean stays = found.group(1) == null || PrivateText.isInside(text, found.start());
              return Matcher.quoteReplacement(
                  stays ? found.group() : names.getOrDefault(found.group(), found.group()));
            });
  }

  /** The name ends before a parenthesis, because SQL may put its literals there. */
  private static String name(String description) {
    String title = description.lines().findFirst().orElse("").replaceAll("\\p{C}", "").strip();
    String name = title.split("\\(", -1)[0];
    if (name.codePointCount(0, name.length()) > MAX_CHARS) {
      name = name.substring(0, name.offsetByCodePoints(0, MAX_CHARS));
      int arrow = name.lastIndexOf(ARROW);
      name = arrow < 0 ? name : name.substring(0, arrow + ARROW.length());
    }
    if (name.isEmpty() || (name.equals(title) && !name.contains(" "))) {
      return name;
    }
    return '"' + name + (name.equals(title) ? "" : "…") + '"';
  }
}
