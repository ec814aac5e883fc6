package io.cairn.formats;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Finds the first record that begins at a byte or later, without reading the file up to there.
 *
 * <p>Whether a byte is within quotes depends on all before it. So all cases are followed from there
 * on at once. The wrong ones end soon: behind what they take for the end of quotes there is a
 * character that cannot be there, or a field is longer than any may be. When those that are left
 * agree on where a record begins, and go on without a contradiction for a while, that is where. If
 * none is left, or if they never will agree, the file is read from its beginning: this takes time,
 * but is right.
 */
final class RecordStart {
  private static final int[] CASES = {
    Syntax.BEGIN,
    Syntax.BARE,
    Syntax.QUOTED,
    Syntax.CLOSED,
    Syntax.AFTER,
    Syntax.ESCAPED,
    Syntax.QUOTED_ESCAPED
  };
  private static final int OVER = -1;
  private static final int BUFFER_BYTES = 1 << 16;

  /**
   * Who is left may be wrong where a broken row has ended the right one: it would soon end, too.
   */
  private static final int PROOF_BYTES = 1 << 14;

  private final TextForm form;
  private final Syntax syntax;
  private final int[] states = CASES.clone();

  /** Where the record began in which each stands, as far as it knows. */
  private final long[] begun = new long[CASES.length];

  /** Where each has found the beginning of a record first; 0: not yet. */
  private final long[] found = new long[CASES.length];

  /** Whether one of them has ended. */
  private boolean contradicted;

  private RecordStart(TextForm form, Syntax syntax, long from) {
    this.form = form;
    this.syntax = syntax;
    Arrays.fill(begun, from);
    for (int i = 0; i < states.length; i++) {
      boolean escaped = states[i] >= Syntax.ESCAPED;
      boolean possible =
          syntax.hasQuotes() || states[i] == Syntax.BARE || states[i] == Syntax.ESCAPED;
      if (!possible || (escaped && syntax.escape() == 0)) {
        states[i] = OVER;
      }
    }
  }

  /**
   * Finds it.
   *
   * @param begin of the first record
   * @return the file's length if there is none
   */
  static long atOrAfter(BlobInput bytes, TextForm form, Syntax syntax, long begin, long octet)
      throws IOException {
    if (octet <= begin) {
      return begin;
    }
    // From one character before: if that one ends a record, the next begins exactly here.
    long from = form.aligned(octet) - form.unit();
    long found = new RecordStart(form, syntax, from).follow(bytes, from);
    return found >= 0 ? found : afterAll(bytes, form, syntax, begin, octet);
  }

  private static long afterAll(
      BlobInput bytes, TextForm form, Syntax syntax, long begin, long octet) throws IOException {
    try (TextRecords records = new TextRecords(bytes, form, syntax, begin)) {
      while (records.position() < octet && records.position() < bytes.length()) {
        leaveOut(records);
      }
      return records.position();
    }
  }

  private static void leaveOut(TextRecords records) throws IOException {
    try {
      var unused = records.next();
    } catch (BrokenRecordException e) {
      return; // whoever reads it tells of it
    }
  }

  /** Answers -1 if they do not agree. */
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
            proven = Math.min(proven, position + PROOF_BYTES);
          }
          if (position >= proven) {
            return answer();
          }
        }
      }
    }
  }

  /** Takes a character; whether something has changed that may decide. */
  private boolean step(char c, long after) {
    boolean changed = false;
    for (int i = 0; i < states.length; i++) {
      if (states[i] == OVER) {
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
        state = OVER;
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
      if (states[i] != OVER) {
        one = one < 0 ? i : one;
        same &= states[i] == states[one];
        all &= found[i] != 0 && found[i] == found[one];
      }
    }
    return one < 0 || all || (same && differ());
  }

  /** Whether they stand alike, but have found different beginnings: nothing to come can help. */
  private boolean differ() {
    long one = -1;
    for (int i = 0; i < states.length; i++) {
      if (states[i] != OVER) {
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
      if (states[i] != OVER) {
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
        states[i] = OVER;
      }
      found[i] = found[i] == 0 ? length : found[i];
    }
    return answer();
  }
}
