package io.cairn.process.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.process.text.VisibleText;
import io.cairn.process.threads.Repeated;
import io.cairn.process.threads.WriteQueue;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends events to a history file. In that file, a process logs what it does, with one JSON object
 * per line. Callers only add to a {@link WriteQueue}, whose thread passes each event to the
 * operating system at once. A process that is killed may thus lack its newest events, but no
 * earlier ones. Events that do not fit into the queue are dropped, and a later line says so. When
 * the file reaches {@link #MAX_BYTES}, it is renamed to {@code NAME.old} and replaces any earlier
 * file of that name.
 *
 * <p>This class is thread-safe. If a write fails, for example on a full disk, the event is lost.
 * The first such failure is logged. No exception is thrown, because a problem with the history must
 * never stop the process.
 */
public final class HistoryWriter implements Closeable {
  /** The name of the history file in a process's data directory. */
  public static final String FILE_NAME = "history.jsonl";

  /** The size at which the file is rotated. A file of this size holds about 200,000 events. */
  public static final long MAX_BYTES = 32L << 20;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);

  /** A batch of events is written in chunks of about this size. */
  private static final int FLUSH_BYTES = 1 << 16;

  /**
   * The queue's capacity, in writes. At a thousand writes a second, it fills in about a minute, and
   * then takes about 30 MB.
   */
  static final int MAX_QUEUED = 1 << 16;

  private final Path path;
  private final String node;
  private final long maxBytes;
  private final WriteQueue queue;

  // Only the queue's thread uses these fields.
  private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
  private RandomAccessFile file;
  private long position;
  private long seq;
  private long lost;

  private HistoryWriter(Path path, String node, long maxBytes) throws IOException {
    this.path = path;
    this.node = node;
    this.maxBytes = maxBytes;
    this.file = append(path);
    this.position = file.getFilePointer();
    this.queue = WriteQueue.start(node + "-history", MAX_QUEUED, this::noteLoss);
  }

  /**
   * Opens a file for appending, and creates it if necessary. Its directory must exist.
   *
   * @param node the id of this process
   */
  public static HistoryWriter open(Path file, String node) throws IOException {
    return open(file, node, MAX_BYTES);
  }

  static HistoryWriter open(Path file, String node, long maxBytes) throws IOException {
    return new HistoryWriter(file, node, maxBytes);
  }

  /**
   * Writes one event, adding the time, the sequence number and the id of this process.
   *
   * @param fields the event's details. Each value is a string, a number or a boolean. Lists, arrays
   *     and maps of such values are allowed too. The caller must not change them afterwards.
   */
  public void write(String kind, Map<String, ?> fields) {
    writeAll(List.of(new HistoryLine(kind, fields)));
  }

  /**
   * Writes several events with as few system calls as possible. Each event gets its own sequence
   * number.
   */
  public void writeAll(List<HistoryLine> events) {
    describe(() -> events);
  }

  /** Like {@link #writeAll}, but leaves it to the history's thread to compute the events. */
  public synchronized void describe(Supplier<List<HistoryLine>> events) {
    long atMillis = System.currentTimeMillis();
    queue.add(1, new Repeated("write the history", () -> store(atMillis, events.get())));
  }

  /** Returns how many writes were dropped because the queue was full. */
  public long dropped() {
    return queue.dropped();
  }

  private void noteLoss(long writes) {
    write("history-lost", Map.of("batches", writes));
  }

  private void store(long atMillis, List<HistoryLine> events) {
    try {
      for (HistoryLine event : events) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("at", atMillis);
        line.put("seq", ++seq);
        line.put("node", node);
        line.put("kind", event.kind());
        line.putAll(event.fields());
        lines.writeBytes(VisibleText.json(JSON.writeValueAsBytes(line)));
        lines.write('\n');
        if (lines.size() >= FLUSH_BYTES) {
          flush();
        }
      }
      flush();
    } catch (IOException e) {
      lines.reset();
      if (lost++ == 0) {
        LOG.warn("history {} cannot be written, events are lost: {}", path, e.toString());
      }
    }
  }

  private void flush() throws IOException {
    if (Files.notExists(path)) { // Someone has deleted the file, so nobody could read more of it.
      reopen();
    }
    if (position + lines.size() > maxBytes) {
      rotate();
    }
    file.write(lines.toByteArray());
    position += lines.size();
    lines.reset();
  }

  /** Waits up to two seconds until the queued events are written and the file is closed. */
  @Override
  public void close() {
    queue.add(0, this::closeFile);
    queue.close();
  }

  private void closeFile() {
    try {
      file.close();
    } catch (IOException e) {
      LOG.warn("history {} cannot be closed: {}", path, e.toString());
    }
  }

  private void rotate() throws IOException {
    file.close();
    Files.move(path, old(path), StandardCopyOption.REPLACE_EXISTING);
    reopen();
  }

  private void reopen() throws IOException {
    file.close();
    file = append(path);
    position = file.getFilePointer();
  }

  static Path old(Path path) {
    return path.resolveSibling(path.getFileName() + ".old");
  }

  private static RandomAccessFile append(Path path) throws IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    long length = file.length();
    if (length > 0) {
      file.seek(length - 1);
      boolean torn = file.read() != '\n';
      file.seek(length);
      if (torn) {
        file.write('\n');
      }
    }
    return file;
  }
}
