package io.cairn.agent.code;

import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of jars from the blob store, each named by its SHA-256. A jar is <em>pinned</em>
 * while it is in use, and is not deleted then. That matters because a class loader opens its jars
 * again for each resource. Of the other jars, the most recently used ones are kept. This class is
 * thread-safe.
 */
final class JarCache {
  private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");
  private static final String SUFFIX = ".jar";
  private static final String FETCHING = "fetching-";

  /** The maximum size of a jar. A larger one is certainly a mistake. */
  private static final long MAX_BYTES = 512L << 20;

  private final BlobStore store;
  private final Path directory;
  private final Policy policy;

  /** The pinned jars by their hash. The lock of this cache guards the map and the counts. */
  private final Map<String, Pins> pinned = new HashMap<>();

  /** The attributes that each file had when its hash was last found to be right. */
  private final Map<String, Attributes> verified = new ConcurrentHashMap<>();

  private boolean prepared;

  /**
   * What a cache keeps.
   *
   * @param files how many unpinned jars are kept
   * @param bytes the total size of those jars
   * @param verifiesOnce whether a file whose hash was right is trusted until its size or its time
   *     changes. Otherwise the hash is computed at every use.
   */
  record Policy(int files, long bytes, boolean verifiesOnce) {}

  /**
   * Counts the pins of one jar. Its lock makes the threads that need the jar fetch it only once.
   */
  private static final class Pins {
    private int count;
  }

  private record Attributes(long bytes, FileTime modified) {
    static Attributes of(Path file) throws IOException {
      BasicFileAttributes all = Files.readAttributes(file, BasicFileAttributes.class);
      return new Attributes(all.size(), all.lastModifiedTime());
    }
  }

  /** Says that the blob store lacks a jar. */
  static final class NotStoredException extends IOException {
    private static final long serialVersionUID = 1;

    NotStoredException(NoSuchFileException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private record Unpinned(String sha256, Attributes attributes) {}

  JarCache(BlobStore store, Path directory, Policy policy) {
    this.store = store;
    this.directory = directory;
    this.policy = policy;
  }

  /**
   * Pins a jar and returns its local path. It downloads the jar first if necessary. The caller must
   * call {@link #unpin} once, unless this method throws.
   *
   * @param remote the jar's path in the blob store
   * @throws NotStoredException if the blob store lacks the jar
   * @throws IOException if the jar cannot be fetched, or does not match the hash
   */
  Path pin(String sha256, String remote) throws IOException {
    if (!SHA256.matcher(sha256).matches()) {
      throw new IOException("'" + sha256 + "' is not a valid SHA-256 of a jar");
    }
    Pins pins = addPin(sha256);
    try {
      Path file = fileOf(sha256);
      synchronized (pins) {
        if (!isIntact(sha256, file)) {
          download(sha256, remote, file);
          deleteUnused();
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        if (policy.verifiesOnce()) {
          verified.put(sha256, Attributes.of(file));
        }
      }
      return file;
    } catch (NoSuchFileException e) {
      unpin(sha256);
      throw new IOException(
          e.getFile() + " has been deleted from the agent's disk; exempt dataDir from cleaning", e);
    } catch (Throwable e) {
      unpin(sha256);
      throw e;
    }
  }

  /** Takes back one pin. The jar may be deleted when the next jar is downloaded. */
  synchronized void unpin(String sha256) {
    pinned.computeIfPresent(sha256, (same, pins) -> --pins.count == 0 ? null : pins);
  }

  private synchronized Pins addPin(String sha256) throws IOException {
    if (!prepared) {
      Files.createDirectories(directory);
      for (Path file : list()) {
        if (String.valueOf(file.getFileName()).startsWith(FETCHING)) {
          Files.deleteIfExists(file); // An earlier process has ended during this download.
        }
      }
      prepared = true;
    }
    Pins pins = pinned.computeIfAbsent(sha256, first -> new Pins());
    pins.count++;
    return pins;
  }

  private boolean isIntact(String sha256, Path file) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    return Attributes.of(file).equals(verified.get(sha256))
        || copy(Files.newInputStream(file), OutputStream.nullOutputStream()).equals(sha256);
  }

  private void download(String sha256, String remote, Path file) throws IOException {
    Path fetching = Files.createTempFile(Files.createDirectories(directory), FETCHING, SUFFIX);
    try {
      try (BlobInput jar = open(remote);
          OutputStream out = Files.newOutputStream(fetching)) {
        if (jar.length() > MAX_BYTES) {
          throw new IOException(
              "the jar " + sha256 + " is too large: it has " + jar.length() + " bytes");
        }
        String found = copy(jar.stream(0), out);
        if (!found.equals(sha256)) {
          throw new IOException(remote + " in the blob store is damaged: its SHA-256 is " + found);
        }
      }
      Files.move(fetching, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fetching);
    }
  }

  private BlobInput open(String remote) throws IOException {
    try {
      return store.open(remote);
    } catch (NoSuchFileException e) {
      throw new NotStoredException(e);
    }
  }

  /** Deletes the least recently used jars. The lock keeps them from being pinned meanwhile. */
  private synchronized void deleteUnused() throws IOException {
    List<Unpinned> unpinned = new ArrayList<>();
    for (Path file : list()) {
      String sha256 = String.valueOf(file.getFileName()).replace(SUFFIX, "");
      if (SHA256.matcher(sha256).matches() && !pinned.containsKey(sha256)) {
        unpinned.add(new Unpinned(sha256, Attributes.of(file)));
      }
    }
    unpinned.sort(Comparator.comparing((Unpinned jar) -> jar.attributes().modified()).reversed());
    long bytes = 0;
    for (int i = 0; i < unpinned.size(); i++) {
      Unpinned jar = unpinned.get(i);
      bytes += jar.attributes().bytes();
      if (i >= policy.files() || bytes > policy.bytes()) {
        verified.remove(jar.sha256());
        Files.deleteIfExists(fileOf(jar.sha256()));
      }
    }
  }

  private Path fileOf(String sha256) {
    return directory.resolve(sha256 + SUFFIX);
  }

  private List<Path> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  /** Copies a stream, closes it, and returns the SHA-256 of its content. */
  private static String copy(InputStream from, OutputStream to) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
    try (DigestInputStream in = new DigestInputStream(from, digest)) {
      in.transferTo(to);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
