package io.cairn.flink.adapter.bytes;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.util.function.ThrowingConsumer;

/**
 * An immutable sequence of bytes that consists of ranges of arrays, files or other sources. Cutting
 * and joining ropes copies no bytes.
 */
public final class Rope {
  /** The most bytes that are copied into the heap at once. */
  public static final int CHUNK_BYTES = 1 << 20;

  private final List<Piece> pieces;

  /** The position at which each piece begins, and then the length. */
  private final long[] starts;

  /** Holds bytes that do not change. */
  public interface Source {
    /** Copies exactly this many bytes. */
    void read(long position, byte[] into, int offset, int length) throws IOException;
  }

  @SuppressWarnings("ArrayRecordComponent") // Sources are never compared.
  private record InHeap(byte[] array) implements Source {
    @Override
    public void read(long position, byte[] into, int offset, int length) {
      System.arraycopy(array, (int) position, into, offset, length);
    }
  }

  /** The file is opened for each read, so that a rope need not be closed. */
  record InFile(Path file) implements Source {
    @Override
    public void read(long position, byte[] into, int offset, int length) throws IOException {
      try (var in = new RandomAccessFile(file.toFile(), "r")) {
        in.seek(position);
        in.readFully(into, offset, length);
      }
    }
  }

  private record Piece(Source source, long offset, long length) {}

  private Rope(List<Piece> all) {
    pieces = all.stream().filter(piece -> piece.length() > 0).toList();
    starts = new long[pieces.size() + 1];
    for (int i = 0; i < pieces.size(); i++) {
      starts[i + 1] = starts[i] + pieces.get(i).length();
    }
  }

  /** Returns a view of an array, which must not change afterwards. */
  public static Rope of(byte[] array) {
    return of(new InHeap(array), array.length);
  }

  /** Returns a view of the first bytes of a source. */
  public static Rope of(Source source, long length) {
    return new Rope(List.of(new Piece(source, 0, length)));
  }

  /** Returns the bytes of these ropes, one after another. */
  public static Rope join(List<Rope> ropes) {
    return new Rope(ropes.stream().flatMap(rope -> rope.pieces.stream()).toList());
  }

  public long length() {
    return starts[pieces.size()];
  }

  /** Returns the bytes from one position inclusive to another one exclusive. */
  public Rope slice(long from, long to) {
    Objects.checkFromToIndex(from, to, length());
    List<Piece> cut = new ArrayList<>();
    for (int i = pieceAt(from); starts[i] < to; i++) {
      long begin = Math.max(from, starts[i]);
      Piece piece = pieces.get(i);
      cut.add(
          new Piece(
              piece.source(),
              piece.offset() + begin - starts[i],
              Math.min(to, starts[i + 1]) - begin));
    }
    return new Rope(cut);
  }

  private int pieceAt(long position) {
    int found = Arrays.binarySearch(starts, position);
    return found >= 0 ? found : -found - 2;
  }

  /** Returns the ranges from which this rope was joined. */
  public List<Rope> pieces() {
    return pieces.stream().map(piece -> new Rope(List.of(piece))).toList();
  }

  /** Cuts the rope into parts of at most {@link #CHUNK_BYTES}. An empty rope has none. */
  public List<Rope> chunks() {
    List<Rope> chunks = new ArrayList<>();
    for (long from = 0; from < length(); from += CHUNK_BYTES) {
      chunks.add(slice(from, Math.min(length(), from + CHUNK_BYTES)));
    }
    return chunks;
  }

  /** Passes the bytes on in arrays of at most {@link #CHUNK_BYTES}, which must not be changed. */
  public void forEachChunk(ThrowingConsumer<byte[], IOException> consumer) throws IOException {
    for (Rope chunk : chunks()) {
      consumer.accept(chunk.toArray());
    }
  }

  /** Returns all bytes in one array, which must not be changed. */
  public byte[] toArray() throws IOException {
    if (pieces.size() == 1
        && pieces.get(0).source() instanceof InHeap heap
        && heap.array().length == length()) {
      return heap.array();
    }
    byte[] all = new byte[Math.toIntExact(length())];
    for (int i = 0; i < pieces.size(); i++) {
      Piece piece = pieces.get(i);
      piece.source().read(piece.offset(), all, (int) starts[i], (int) piece.length());
    }
    return all;
  }

  /** Returns the SHA-256 of the bytes. */
  public byte[] digest() throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      forEachChunk(digest::update);
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  /** Returns a stream, which need not be closed. */
  public FSDataInputStream open() {
    return new RopeInput(this);
  }

  /**
   * Deletes the files of the {@link Spool}s that this rope refers to. No rope can read them then.
   */
  public void deleteFiles() throws IOException {
    for (Source source :
        pieces.stream().map(Piece::source).filter(InFile.class::isInstance).distinct().toList()) {
      Files.deleteIfExists(((InFile) source).file());
    }
  }
}
