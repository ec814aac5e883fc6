package io.cairn.chaos.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the events of a run as the harness observed them: client operations, faults and progress
 * samples. All entries use the same clock. Each entry is immediately written to a file as a line of
 * JSON. This class is thread-safe.
 */
public final class RunHistory implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * One event of the run.
   *
   * @param at milliseconds since the start of the run
   * @param kind the type of event, such as {@code fault}, {@code healed}, {@code ok} or {@code
   *     unknown}
   */
  public record Entry(long at, String kind, Map<String, Object> fields) {
    /** Returns a numeric field, or 0 if there is no such field. */
    public long number(String field) {
      return fields.get(field) instanceof Number number ? number.longValue() : 0;
    }

    /** Returns a field as text, or an empty string if there is no such field. */
    public String text(String field) {
      Object value = fields.get(field);
      return value == null ? "" : value.toString();
    }
  }

  private final long originNanos = System.nanoTime();
  private final long originMillis = System.currentTimeMillis();
  private final BufferedWriter out;
  private final List<Entry> entries = new ArrayList<>();

  private RunHistory(BufferedWriter out) {
    this.out = out;
  }

  /** Creates a history that writes to this file. The run's clock starts now. */
  public static RunHistory begin(Path file) throws IOException {
    return new RunHistory(Files.newBufferedWriter(file));
  }

  /** Returns the milliseconds since the start of the run, measured by a monotonic clock. */
  public long now() {
    return (System.nanoTime() - originNanos) / NANOS_PER_MILLI;
  }

  /** Converts a time of this machine's wall clock to milliseconds since the start of the run. */
  public long ofWallClock(long millis) {
    return millis - originMillis;
  }

  /** Adds an event that happens now, and returns its time. */
  public long add(String kind, Map<String, ?> fields) {
    long at = now();
    addAt(at, kind, fields);
    return at;
  }

  /** Adds an event with a time that the caller has obtained earlier from {@link #now}. */
  public synchronized void addAt(long at, String kind, Map<String, ?> fields) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("at", at);
    line.put("kind", kind);
    line.putAll(fields);
    entries.add(new Entry(at, kind, Map.copyOf(fields)));
    try {
      out.write(JSON.writeValueAsString(line));
      out.newLine();
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all entries of one kind. */
  public synchronized List<Entry> of(String kind) {
    return entries.stream().filter(entry -> entry.kind().equals(kind)).toList();
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}
