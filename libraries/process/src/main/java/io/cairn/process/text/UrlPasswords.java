package io.cairn.process.text;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Hides the passwords of the URLs in a text. A text that is JSON or YAML stays valid. This class
 * has no side effects.
 */
public final class UrlPasswords {
  /** Stands for a password. */
  public static final String HIDDEN = "***";

  /** Matches one character of a password, which a closing quote ends. %s lists other endings. */
  private static final String CHARACTER = "(?:\\\\.|[^\\s\"'\\\\%s]|[\"'](?![\\s,;:})\\]]|$))";

  /** Matches a parameter's name, such as {@code password} or {@code sslPassword}. */
  private static final String NAME = "(?i:[\\w.-]{0,40}(?:password|passwd|pwd|secret))=";

  /** The first group of each pattern is the text before the password. */
  private static final List<Pattern> FORMS =
      List.of(
          // scheme://user:password@host, but not scheme://host:port/path@version
          Pattern.compile(
              "(://[^/\\s:\"\\[]{0,200}:)(?!\\d{1,5}[/?;,#])" + any("") + "{1,500}(?=@)"),
          // jdbc:oracle:thin:user/password@host
          Pattern.compile("(jdbc:oracle:\\w+:[^/\\s@\"]{1,200}/)" + any("") + "{1,500}(?=@)"),
          // ?password=...&
          Pattern.compile("([?&]" + NAME + ")" + any("&") + "++"),
          // ;password=...; and ;password={...};
          Pattern.compile(
              "([;:(,]" + NAME + ")(?:\\{(?:[^}\"\\n]|}}){0,500}}|" + any(";") + "++)"));

  private UrlPasswords() {}

  private static String any(String endings) {
    return CHARACTER.formatted(endings);
  }

  /** Returns the text with {@link #HIDDEN} in place of each password that is inside a URL. */
  public static String hide(String text) {
    if (!mayHave(text)) {
      return text;
    }
    String hidden = text;
    for (Pattern form : FORMS) {
      hidden = form.matcher(hidden).replaceAll("$1" + HIDDEN);
    }
    return hidden;
  }

  /** Returns false if the text has no such password. This is much faster than {@link #hide}. */
  public static boolean mayHave(String text) {
    return text.indexOf('@') >= 0 || text.indexOf('=') >= 0;
  }
}
