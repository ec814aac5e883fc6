package io.cairn.process.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Marks the parts of a text that may quote a record, so that they can be hidden from viewers. This
 * class has no side effects.
 *
 * <p>A coordinator builds many texts from an agent's message: a job's reason, the cause of an
 * abort, an alarm. The marks are characters inside the text, so they travel with it through all of
 * these. The HTTP server removes them as the last step, and for a viewer it removes the private
 * parts too. No route has to know which of its texts are private.
 *
 * <p>A text that has lost a mark hides more, not less: a part without an end reaches to the end of
 * the text, and a part without a beginning reaches back to the previous mark. A marked text begins
 * with a mark even if nothing in it is private. That tells it from a text of an older release.
 */
public final class PrivateText {
  /** Begins a private part. Unicode reserves this character and the next for a program's use. */
  public static final char BEGIN = '\uFDD0';

  /** Ends a private part. */
  public static final char END = '\uFDD1';

  /** Stands for a private part in what a viewer sees. */
  public static final String HIDDEN = "…";

  /** Matches the words after which releases up to 0.4.0 quote an agent's text, without marks. */
  private static final Pattern QUOTE =
      Pattern.compile("/\\d+ failed: |snapshot failed: |cannot upload its snapshot: ");

  /** Matches the class of an exception at the beginning of an agent's text. */
  private static final Pattern CLASS = Pattern.compile("[A-Z][\\w.]*(?:: |$|(?= at ))");

  private PrivateText() {}

  /**
   * Marks everything but the given ranges as private. Marks that the text already has are replaced,
   * so a record cannot end a private part.
   *
   * @param publicRanges pairs of a start and an end, as ascending indexes into the text
   */
  public static String of(String text, List<Integer> publicRanges) {
    if (text.isEmpty()) {
      return text;
    }
    String clean = text.replace(BEGIN, '\uFFFD').replace(END, '\uFFFD');
    StringBuilder marked = new StringBuilder();
    int done = 0;
    for (int i = 0; i + 1 < publicRanges.size(); i += 2) {
      int start = Math.min(clean.length(), Math.max(done, publicRanges.get(i)));
      int end = Math.min(clean.length(), publicRanges.get(i + 1));
      if (start < end) {
        if (start > done || done == 0) {
          marked.append(BEGIN).append(clean, done, start).append(END);
        }
        marked.append(clean, start, end);
        done = end;
      }
    }
    if (done < clean.length()) {
      marked.append(BEGIN).append(clean, done, clean.length()).append(END);
    }
    return marked.toString();
  }

  /** Marks an error of which nothing is known. Only the exception's class stays public. */
  public static String ofError(String error) {
    Matcher name = CLASS.matcher(error);
    return of(error, name.lookingAt() ? List.of(0, name.end()) : List.of());
  }

  /** Marks an agent's text inside a text of an older release. Other texts stay as they are. */
  public static String ofOlderRelease(String text) {
    if (!mayQuote(text)) {
      return text;
    }
    Matcher quote = QUOTE.matcher(text);
    return quote.find() && !isMarked(text.substring(0, Math.min(text.length(), quote.end() + 1)))
        ? text.substring(0, quote.end()) + ofError(plain(text.substring(quote.end())))
        : text;
  }

  /** Returns false if {@link #ofOlderRelease} would change nothing in any part of this text. */
  public static boolean mayQuote(String text) {
    return text.contains(" failed: ") || text.contains(" snapshot: ");
  }

  /**
   * Returns the public ranges of a marked text, as indexes into its {@link #plain} form. A text
   * without marks has none.
   */
  public static List<Integer> publicRanges(String marked) {
    List<Integer> ranges = new ArrayList<>();
    int marks = 0;
    int start = -1;
    for (int at = 0; at <= marked.length(); at++) {
      char next = at < marked.length() ? marked.charAt(at) : BEGIN;
      if (next == BEGIN && start >= 0) {
        ranges.add(start);
        ranges.add(at - marks);
      }
      if (next == BEGIN || next == END) {
        start = next == END ? at - marks : -1;
        marks++;
      }
    }
    return ranges;
  }

  public static boolean isMarked(String text) {
    return text.indexOf(BEGIN) >= 0 || text.indexOf(END) >= 0;
  }

  /** Returns the whole text without its marks. */
  public static String plain(String text) {
    return isMarked(text) ? text.replace("" + BEGIN, "").replace("" + END, "") : text;
  }

  /** Replaces each private part with {@link #HIDDEN}, and keeps the marks around it. */
  public static String hidden(String text) {
    if (!isMarked(text)) {
      return text;
    }
    StringBuilder shown = new StringBuilder();
    boolean inside = false;
    int from = 0;
    for (int at = 0; at <= text.length(); at++) {
      char next = at < text.length() ? text.charAt(at) : BEGIN;
      if (next == BEGIN || next == END) {
        if (inside || next == END) {
          shown.append(BEGIN).append(at > from ? HIDDEN : "").append(END);
        } else {
          shown.append(text, from, at);
        }
        inside = next == BEGIN;
        from = at + 1;
      }
    }
    return shown.toString();
  }

  /** Works like {@link ShortLine#cut}, but does not count the marks. */
  public static String cut(String line, int maxChars) {
    return ShortLine.cut(line, maxChars + line.length() - plain(line).length());
  }

  /** Returns what a viewer may see of a text, which may be of an older release. */
  public static String forViewer(String text) {
    return plain(hidden(ofOlderRelease(text)));
  }

  /** Returns whether the character at this index belongs to a private part that has begun. */
  static boolean isInside(String text, int index) {
    return text.lastIndexOf(BEGIN, index - 1) > text.lastIndexOf(END, index - 1);
  }
}
