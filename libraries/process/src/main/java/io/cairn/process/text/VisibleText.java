package io.cairn.process.text;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes untrusted text so that it is safe to show in a terminal, a table cell or a log. This
 * class has no side effects.
 *
 * <p>Exception messages, names and arguments can contain any characters. Control characters can
 * manipulate a terminal, a line break can forge a log line, and bidirectional overrides can change
 * what a line appears to say. Such characters are replaced by escapes like {@code \x1b} instead of
 * being dropped, so that the reader sees that they were there. Letters of all scripts are left
 * unchanged. The dashboard applies the same rules in {@code format.js}.
 */
public final class VisibleText {
  /**
   * The two <i>joiners</i>: the zero-width joiner and the zero-width non-joiner. Persian and Indic
   * scripts need them between letters. Anywhere else they are escaped.
   */
  private static final String JOINERS = "\\x{200c}\\x{200d}";

  /**
   * Matches letters that a joiner may connect. The pattern also matches surrogates. For a letter
   * that is encoded as a surrogate pair, a lookbehind in the JDK's regular expressions sees only
   * the second surrogate.
   */
  private static final String JOINED = "[\\p{L}\\p{M}\\p{Cs}&&[^\\x00-\\x{5ff}]]";

  /** Arabic and Syriac signs that Unicode classifies as format characters but that are visible. */
  private static final String SEEN =
      "\\x{600}-\\x{605}\\x{6dd}\\x{70f}\\x{8e2}\\x{110bd}\\x{110cd}";

  /**
   * Letters and combining marks that are displayed as blanks. The Unicode noncharacters are
   * included too.
   */
  private static final String BLANK =
      "\\x{34f}\\x{115f}\\x{1160}\\x{17b4}\\x{17b5}\\x{180b}-\\x{180f}\\x{3164}\\x{ffa0}"
          + "\\x{fdd0}-\\x{fdef}\\x{fffe}\\x{ffff}";

  private static final String VARIANTS = "\\x{fe00}-\\x{fe0f}\\x{e0100}-\\x{e01ef}";

  /**
   * Matches the sixth and later combining marks on one letter. No writing system needs that many,
   * and a terminal would draw them over the adjacent lines.
   */
  private static final String PILED = "(?<=\\p{M}{5})\\p{M}";

  private static final Pattern HIDDEN =
      Pattern.compile(
          ("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}%s&&[^%s%s]]"
                  + "|(?<!%s)[%s]|[%s](?!%s)|(?<![\\p{L}\\p{N}\\p{P}\\p{S}\\p{Cs}])[%s]|%s")
              .formatted(BLANK, JOINERS, SEEN, JOINED, JOINERS, JOINERS, JOINED, VARIANTS, PILED));

  private static final Pattern NO_ASCII = Pattern.compile("[^ -~]");

  private VisibleText() {}

  /** Returns the text as a single line, with all unsafe characters escaped. */
  public static String of(String text) {
    return isPlain(text, "") ? text : HIDDEN.matcher(text).replaceAll(VisibleText::shown);
  }

  /** Works like {@link #of}, but keeps line breaks and the tabs at the start of each line. */
  public static String lines(String text) {
    return isPlain(text, "\n")
        ? text
        : HIDDEN
            .matcher(text)
            .replaceAll(found -> isLayout(text, found.start()) ? found.group() : shown(found));
  }

  private static boolean isLayout(String text, int place) {
    int begin = place;
    while (begin > 0 && text.charAt(begin - 1) == '\t') {
      begin--;
    }
    boolean first = begin == 0 || text.charAt(begin - 1) == '\n';
    return text.charAt(place) == '\n' || (text.charAt(place) == '\t' && first);
  }

  /** Returns the text as a single line of printable ASCII, as HTTP headers require. */
  public static String ascii(String text) {
    return isPlain(text, "") ? text : NO_ASCII.matcher(text).replaceAll(VisibleText::shown);
  }

  /**
   * Returns an equivalent JSON document in which all unsafe characters inside strings are written
   * as JSON escapes. The JSON standard requires escapes for only some of these characters.
   */
  public static String json(String json) {
    return isPlain(json, "\r\n\t")
        ? json
        : HIDDEN
            .matcher(json)
            .replaceAll(found -> found.group().charAt(0) < ' ' ? found.group() : escaped(found));
  }

  /**
   * Works like {@link #json(String)} for a YAML document. In the given document, strings with
   * unsafe characters must already be double-quoted.
   */
  public static String yaml(String yaml) {
    return HIDDEN
        .matcher(yaml)
        .replaceAll(
            found -> {
              int code = found.group().codePointAt(0);
              return code < ' ' ? found.group() : "\\\\U%08x".formatted(code);
            });
  }

  /** Works like {@link #json(String)} for a document encoded in UTF-8. */
  public static byte[] json(byte[] json) {
    for (byte value : json) {
      if (value < 0 || value == 0x7f) {
        return json(new String(json, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
      }
    }
    return json;
  }

  /** Returns a stack trace, including causes, in which each message is escaped to a single line. */
  public static String trace(Throwable thrown) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new TraceLines(trace));
    return trace.toString();
  }

  /** Escapes each line that the JDK prints for a stack trace, and keeps its leading tabs. */
  private static final class TraceLines extends PrintWriter {
    private TraceLines(StringWriter out) {
      super(out);
    }

    @Override
    public void println(Object line) {
      String text = String.valueOf(line);
      String rest = text.replaceFirst("^\t+", "");
      write(text.substring(0, text.length() - rest.length()) + of(rest) + "\n");
    }
  }

  /**
   * Returns whether the text consists only of printable ASCII and the characters in {@code breaks}.
   * Most texts do, and this check is much cheaper than the regular expression.
   */
  private static boolean isPlain(String text, String breaks) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c > '~' || (c < ' ' && breaks.indexOf(c) < 0)) {
        return false;
      }
    }
    return true;
  }

  private static String shown(MatchResult found) {
    int code = found.group().codePointAt(0);
    String text =
        switch (code) {
          case '\n' -> "\\n";
          case '\r' -> "\\r";
          case '\t' -> "\\t";
          default ->
              code < 0x100
                  ? "\\x%02x".formatted(code)
                  : code < 0x10000 ? "\\u%04x".formatted(code) : "\\u{%x}".formatted(code);
        };
    return Matcher.quoteReplacement(text);
  }

  private static String escaped(MatchResult found) {
    StringBuilder text = new StringBuilder();
    found.group().chars().forEach(c -> text.append("\\u%04x".formatted(c)));
    return Matcher.quoteReplacement(text.toString());
  }
}
