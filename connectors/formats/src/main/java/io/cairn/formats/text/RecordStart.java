package io.cairn.formats.text;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Finds the first record that begins at or after a given byte offset, without reading the file up
 * to that offset. This lets several tasks share one text file.
 *
 * <p>A line break ends a record only if it is outside quotes, and whether it is depends on all the
 * text before it. So the parser's state at the offset is unknown. The search therefore starts one
 * candidate parser for each possible state, and runs them side by side.
 *
 * <p>A candidate that started in the wrong state soon fails. Either it mistakes a quote for a
 * closing quote and finds an illegal character after it, or its record exceeds the maximum length.
 * When all remaining candidates have found the same record start, they read a little further. If
 * they do not fail, that record start is the answer.
 *
 * <p>If no candidate remains, or the candidates can never agree, the file is read from its
 * beginning. That is slow, but correct.
 */
public final class RecordStart {
  private static final int[] CANDIDATES = {
    Syntax.BEGIN,
    Syntax.BARE,
    Syntax.QUOTED,
    Syntax.CLOSED,
    Syntax.AFTER,
    Syntax.ESCAPED,
    Syntax.QUOTED_ESCAPED
  };
  private static final int FAILED = -1;
  private static final int BUFFER_BYTES = 1 << 16;

  /**
   * The number of bytes that are read as confirmation once the candidates agree. Agreement alone is
   * not proof, because a malformed record may have eliminated the right candidate. In that case the
   * remaining candidates are wrong, and are likely to fail within this distance.
   */
  private static final int CONFIRMATION_BYTES = 1 << 14;

  private final TextEncoding form;
  private final Syntax syntax;
  private final int[] states = CANDIDATES.clone();

  /** For each candidate, the offset at which its current record began. */
  private final long[] begun = new long[CANDIDATES.length];

  /**
   * For each candidate, the first record start that it has found, or 0 if it has found none yet.
   */
  private final long[] found = new long[CANDIDATES.length];

  /** Whether any candidate has failed. */
  private boolean contradicted;

  private RecordStart(TextEncoding form, Syntax syntax, long from) {
    this.form = form;
    this.syntax = syntax;
    Arrays.fill(begun, from);
    for (int i = 0; i < states.length; i++) {
      boolean escaped = states[i] >= Syntax.ESCAPED;
      boolean possible =
          syntax.hasQuotes() || states[i] == Syntax.BARE || states[i] == Syntax.ESCAPED;
      if (!possible || (escaped && syntax.escape() == 0)) {
        states[i] = FAILED;
      }
    }
  }

  /**
   * Returns the offset of the first record that begins at or after {@code offset}, or the length of
   * the file if there is none.
   *
   * @param begin the offset of the file's first record
   */
  public static long atOrAfter(
      BlobInput bytes, TextEncoding form, Syntax syntax, long begin, long offset)
      throws IOException {
    if (offset <= begin) {
      return begin;
    }
    // Start one character earlier: if that character ends a record, the next record begins exactly
    // at the offset.
    long from = form.aligned(offset) - form.unit();
    long found = new RecordStart(form, syntax, from).follow(bytes, from);
    return found >= 0 ? found : scanFromBeginning(bytes, form, syntax, begin, offset);
  }

  private static long scanFromBeginning(
      BlobInput bytes, TextEncoding form, Syntax syntax, long begin, long offset)
      throws IOException {
    try (TextRecords records = new TextRecords(bytes, form, syntax, begin)) {
      while (records.position() < offset && records.position() < bytes.length()) {
        skip(records);
      }
      return records.position();
    }
  }

  private static void skip(TextRecords records) throws IOException {
    try {
      var unused = records.next();
    } catch (BrokenRecordException e) {
      return; // The task that reads this record reports the error.
    }
  }

  /**
   * Runs the candidates and returns the record start on which they agree, or -1 if they do not
   * agree.
   */
  private long follow(BlobInput bytes, long from) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    long position = from;
    long proven = Long.MAX_VALUE;
    try (InputStream in = bytes.stream(from)) {
      while (true) {
        int read = in.readNBytes(buffer, 0, buffer.length);
        if (read < form.unit()) {
          return atTheEnd(bytes.length());
        }
        for (int i = 0; i + form.unit() <= read; i += form.unit()) {
          position += form.unit();
          if (step(form.at(buffer, i), position) && isDecided()) {
            if (answer() < 0 || !contradicted) {
              return answer();
            }
            proven = Math.min(proven, position + CONFIRMATION_BYTES);
          }
          if (position >= proven) {
            return answer();
          }
        }
      }
    }
  }

  /**
   * Feeds one character to all candidates. Returns whether any candidate ended a record or failed.
   */
  private boolean step(char c, long after) {
    boolean changed = false;
    for (int i = 0; i < states.length; i++) {
      if (states[i] == FAILED) {
        continue;
      }
      int state = syntax.after(states[i], c);
      if (state == Syntax.END) {
        found[i] = found[i] == 0 ? after : found[i];
        begun[i] = after;
        state = Syntax.BEGIN;
        changed = true;
      } else if (state == Syntax.BROKEN || after - begun[i] > TextRecords.MAX_BYTES) {
        contradicted = true;
        state = FAILED;
        changed = true;
      }
      states[i] = state;
    }
    return changed;
  }

  private boolean isDecided() {
    boolean same = true;
    boolean all = true;
    int one = -1;
    for (int i = 0; i < states.length; i++) {
      if (states[i] != FAILED) {
        one = one < 0 ? i : one;
        same &= states[i] == states[one];
        all &= found[i] != 0 && found[i] == found[one];
      }
    }
    return one < 0 || all || (same && differ());
  }

  /**
   * Returns whether the remaining candidates have found different record starts. If they are also
   * in the same state, no further input can tell them apart.
   */
  private boolean differ() {
    long one = -1;
    for (int i = 0; i < states.length; i++) {
      if (states[i] != FAILED) {
        if (one >= 0 && one != found[i]) {
          return true;
        }
        one = found[i];
      }
    }
    return false;
  }

  private long answer() {
    long one = -1;
    for (int i = 0; i < states.length; i++) {
      if (states[i] != FAILED) {
        if (found[i] == 0 || (one >= 0 && one != found[i])) {
          return -1;
        }
        one = found[i];
      }
    }
    return one;
  }

  private long atTheEnd(long length) {
    for (int i = 0; i < states.length; i++) {
      if (states[i] == Syntax.QUOTED || states[i] == Syntax.QUOTED_ESCAPED) {
        states[i] = FAILED;
      }
      found[i] = found[i] == 0 ? length : found[i];
    }
    return answer();
  }
}
