package io.cairn.examples.flights.verdict;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The lines that the flight example's sink has committed, grouped by key. A key is an airport or a
 * route. The job writes an {@code update} line for each flight of a key, and one {@code final} line
 * per key at the end.
 *
 * <p>This class keeps only checksums of the update lines, so that millions of lines need little
 * memory. If the lines of certain keys are needed, it reads the files again. It is not thread-safe.
 */
public final class CommittedOutput {

  /** All malformed lines are counted, but only this many are kept. */
  private static final int MALFORMED_KEPT = 10;

  private static final int BUFFER_CHARACTERS = 1 << 16;

  private final OutputFiles source;
  private final SortedMap<Key, Sums> keys = new TreeMap<>();
  private final List<String> malformed = new ArrayList<>();
  private long malformedCount;
  private long updates;
  private long finals;
  private int files;

  /**
   * The summary of one key's lines.
   *
   * @param finals the values of the key's final lines; correct output has exactly one
   */
  record Sums(Checksums updates, List<FinalValues> finals) {}

  /**
   * The lines of one key.
   *
   * @param finals the values of the key's final lines; correct output has exactly one
   */
  record Lines(Updates updates, List<FinalValues> finals) {
    Lines() {
      this(new Updates(), new ArrayList<>());
    }
  }

  private CommittedOutput(OutputFiles source) {
    this.source = source;
  }

  /**
   * Reads every line of every file. A malformed line causes no exception here. It is reported
   * later, by {@link OutputVerdict}.
   *
   * @throws IOException if a file cannot be read
   */
  public static CommittedOutput read(OutputFiles files) throws IOException {
    CommittedOutput output = new CommittedOutput(files);
    files.forEach(output::readFile);
    return output;
  }

  private void readFile(String name, InputStream content) throws IOException {
    files++;
    BufferedReader lines = lines(content);
    long number = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      number++;
      if (!add(line.split(",", -1)) && malformedCount++ < MALFORMED_KEPT) {
        malformed.add(name + ":" + number + ": malformed line: '" + line + "'");
      }
    }
  }

  private static BufferedReader lines(InputStream content) {
    return new BufferedReader(
        new InputStreamReader(content, StandardCharsets.UTF_8), BUFFER_CHARACTERS);
  }

  /** Reads the lines of some keys again. A key without lines is missing from the result. */
  Map<Key, Lines> linesOf(Set<Key> some) {
    Map<Key, Lines> found = new HashMap<>();
    try {
      source.forEach(
          (name, content) -> {
            BufferedReader lines = lines(content);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
              String[] fields = line.split(",", -1);
              Key key = fields.length < 3 ? null : new Key(fields[1], fields[2]);
              if (key != null && some.contains(key)) {
                take(fields, found.computeIfAbsent(key, any -> new Lines()));
              }
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  private static void take(String[] fields, Lines into) {
    if (isUpdate(fields)) {
      into.updates()
          .add(number(fields[3]), number(fields[4]), number(fields[5]), number(fields[6]));
    } else if (isFinal(fields)) {
      into.finals().add(finalValues(fields));
    }
  }

  private static boolean isUpdate(String[] fields) {
    return fields.length == 7 && fields[0].equals("update");
  }

  private static boolean isFinal(String[] fields) {
    return fields.length == 8 && fields[0].equals("final");
  }

  private static FinalValues finalValues(String[] fields) {
    return new FinalValues(
        number(fields[3]), number(fields[4]), number(fields[5]), fields[6], fields[7]);
  }

  /** Adds a line to the summary of its key, and returns false if the line is malformed. */
  private boolean add(String[] fields) {
    try {
      if (isUpdate(fields)) {
        long sequence = number(fields[3]);
        long delay = number(fields[4]);
        sums(fields).updates().add(sequence, delay, number(fields[5]), number(fields[6]));
        updates++;
        return true;
      }
      if (isFinal(fields)) {
        FinalValues values = finalValues(fields);
        sums(fields).finals().add(values);
        finals++;
        return true;
      }
      return false;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static long number(String field) {
    return Long.parseLong(field);
  }

  private Sums sums(String[] fields) {
    return keys.computeIfAbsent(
        new Key(fields[1], fields[2]), key -> new Sums(new Checksums(), new ArrayList<>()));
  }

  /** Returns the number of {@code update} lines. */
  public long updates() {
    return updates;
  }

  /** Returns the number of {@code final} lines. */
  public long finals() {
    return finals;
  }

  /** Returns the number of files. */
  public int files() {
    return files;
  }

  /** Returns the number of keys. */
  public int keyCount() {
    return keys.size();
  }

  SortedMap<Key, Sums> keys() {
    return keys;
  }

  /** Returns the first malformed lines, each with its file and line number. */
  List<String> malformed() {
    return malformed;
  }

  long malformedCount() {
    return malformedCount;
  }
}
