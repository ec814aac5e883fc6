package io.cairn.process.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Phrases that are known to hold no value of a record. In a message, these phrases are public, and
 * everything else is {@link PrivateText private}. An instance is immutable.
 *
 * <p>The string constants of Cairn's own classes are such phrases. A viewer therefore reads the
 * wording of any message of Cairn, but nothing that was inserted into it: {@code "key " + key + "
 * has no state"} becomes {@code key … has no state}. Whoever writes a message need not mark
 * anything, and cannot forget to.
 */
public final class SafePhrases {
  /** Makes the whole message private. */
  public static final SafePhrases NONE = new SafePhrases(List.of());

  /** The usual errors of the operating system and the JVM. */
  public static final SafePhrases SYSTEM =
      of(
          List.of(
              "Broken pipe",
              "Connection refused",
              "Connection reset",
              "Disk quota exceeded",
              "Java heap space",
              "Metaspace",
              "No route to host",
              "No space left on device",
              "No such file or directory",
              "Permission denied",
              "Read-only file system",
              "Too many open files",
              "timed out"));

  /** These characters stay public where they adjoin a phrase. */
  private static final String SEPARATORS = ":;,/ \t";

  private final List<String> phrases;

  /** An exception that knows which parts of its message are safe. */
  public interface Source {
    SafePhrases safePhrases();
  }

  private SafePhrases(List<String> phrases) {
    this.phrases = phrases;
  }

  /** Returns phrases for which the caller vouches. */
  public static SafePhrases of(Collection<String> phrases) {
    return new SafePhrases(phrases.stream().filter(phrase -> !phrase.isEmpty()).toList());
  }

  /** Returns the wording of a class's messages, or nothing if it is not a class of Cairn. */
  public static SafePhrases ofClass(String className) {
    return isCairns(className) ? new SafePhrases(ClassConstants.phrases(className)) : NONE;
  }

  /** Returns whether a class is part of Cairn. The examples are jobs like any other. */
  public static boolean isCairns(String className) {
    return className.startsWith("io.cairn.") && !className.startsWith("io.cairn.examples.");
  }

  public SafePhrases plus(SafePhrases more) {
    List<String> all = new ArrayList<>(phrases);
    all.addAll(more.phrases);
    return new SafePhrases(all);
  }

  /** Returns the message with the marks of {@link PrivateText}. */
  public String mark(String message) {
    return PrivateText.of(message, publicRanges(message));
  }

  /** Returns where the phrases are in the message, as pairs of a start and an end. */
  public List<Integer> publicRanges(String message) {
    BitSet safe = new BitSet();
    for (String phrase : phrases) {
      for (int at = message.indexOf(phrase); at >= 0; at = message.indexOf(phrase, at + 1)) {
        int start = at;
        int end = at + phrase.length();
        if (!isInWord(message, start) && !isInWord(message, end)) {
          while (isSeparator(message, start - 1)) {
            start--;
          }
          while (isSeparator(message, end)) {
            end++;
          }
          safe.set(start, end);
        }
      }
    }
    List<Integer> ranges = new ArrayList<>();
    for (int at = safe.nextSetBit(0); at >= 0; at = safe.nextSetBit(safe.nextClearBit(at))) {
      ranges.add(at);
      ranges.add(safe.nextClearBit(at));
    }
    return ranges;
  }

  private static boolean isSeparator(String message, int at) {
    return at >= 0 && at < message.length() && SEPARATORS.indexOf(message.charAt(at)) >= 0;
  }

  private static boolean isInWord(String message, int at) {
    return at > 0
        && at < message.length()
        && Character.isLetterOrDigit(message.charAt(at - 1))
        && Character.isLetterOrDigit(message.charAt(at));
  }
}
