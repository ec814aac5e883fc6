package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.ForeignFile;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a source reads: a file, or all those of a directory, perhaps those of one pattern. Files
 * whose names begin with a point or an underscore are notes of those who have written the others.
 *
 * <p>A file of a directory is read by one instance, whichever its name says: each looks into the
 * directory for itself, and one that appears meanwhile is read wholly, or not at all.
 *
 * @param given as the job's author has named it
 * @param single the name of the one file; empty: there are several
 * @param files with their lengths; empty if there is one
 */
record InputFiles(URI given, BlobStore store, String single, List<BlobInfo> files)
    implements Closeable {

  private static final char ANY = '*';

  /** So many are a position of a few megabytes, which each checkpoint has. */
  private static final int MOST_FILES = 50_000;

  /** Finds them. */
  static InputFiles find(URI given, TaskContext context) throws IOException {
    String path = given.getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    if (name.isEmpty() || name.indexOf(ANY) >= 0) {
      return inDirectory(given, given.resolve("."), name, context);
    }
    BlobStore store = context.openBlobStore(given.resolve("."));
    try {
      store.openForeign(name).close();
      return new InputFiles(given, store, name, List.of());
    } catch (IOException e) {
      store.close();
      URI directory = URI.create(given + "/");
      if (isDirectory(directory, context)) {
        return inDirectory(given, directory, "", context);
      }
      throw e;
    }
  }

  /** A directory whose files come and go; there may be none yet. */
  static InputFiles watched(URI given, TaskContext context) throws IOException {
    boolean named = patternOf(given).isEmpty() && !given.getPath().endsWith("/");
    URI directory = named ? URI.create(given + "/") : given.resolve(".");
    return new InputFiles(given, context.openBlobStore(directory), "", List.of());
  }

  /** What a name has to fit; empty: any does. */
  private static String patternOf(URI given) {
    String path = given.getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.indexOf(ANY) < 0 ? "" : name;
  }

  /**
   * The files that are complete by their names, of a sink those that are committed, and the
   * directories whose names fit. In the order of their names. Any thread.
   */
  List<ForeignFile> now() throws IOException {
    String pattern = patternOf(given);
    List<ForeignFile> seen = store.listForeign("");
    if (pattern.isEmpty()
        && seen.stream()
            .anyMatch(
                one -> one.directory() && one.name().equals(TransactionalFileSink.COMMITTED))) {
      seen = store.listForeign(TransactionalFileSink.COMMITTED);
    }
    List<ForeignFile> complete =
        seen.stream()
            .filter(one -> fits(one.name(), pattern) && !UnfinishedFiles.has(one.name(), pattern))
            .toList();
    if (complete.size() > MOST_FILES) {
      throw new IOException(
          "%s has %d files, and a source watches at most %d: move away those that are read"
              .formatted(given, complete.size(), MOST_FILES));
    }
    return complete;
  }

  private static boolean isDirectory(URI directory, TaskContext context) {
    try (BlobStore within = context.openBlobStore(directory)) {
      return !within.list("").isEmpty();
    } catch (IOException e) {
      return false; // why the file cannot be opened says more
    }
  }

  private static InputFiles inDirectory(
      URI given, URI directory, String pattern, TaskContext context) throws IOException {
    BlobStore store = context.openBlobStore(directory);
    try {
      List<BlobInfo> seen = store.list("").stream().filter(one -> isMeant(one, pattern)).toList();
      boolean ofSink =
          seen.stream().anyMatch(one -> isCalled(one, TransactionalFileSink.COMMITTED));
      if (ofSink && pattern.isEmpty()) { // what is not committed yet is none of its files
        store.close();
        return inDirectory(
            given, directory.resolve(TransactionalFileSink.COMMITTED + "/"), "", context);
      }
      for (BlobInfo one : seen) {
        if (one.directory()) {
          throw new IOException(
              given + " has the directory '" + one.name() + "': say which of its files are meant");
        }
      }
      if (seen.isEmpty() || seen.size() > MOST_FILES) {
        throw new IOException(
            given + " has " + seen.size() + " files; a source reads 1 to " + MOST_FILES);
      }
      return new InputFiles(given, store, "", seen);
    } catch (IOException e) {
      store.close();
      throw e;
    }
  }

  private static boolean isCalled(BlobInfo entry, String name) {
    return entry.directory() && entry.name().equals(name);
  }

  private static boolean isMeant(BlobInfo entry, String pattern) {
    return fits(entry.name(), pattern);
  }

  /** Whether a file is no note, and has such a name; an empty pattern fits any. */
  static boolean fits(String name, String pattern) {
    if (UnfinishedFiles.isNote(name)) {
      return false;
    }
    String[] parts = pattern.split("\\*", -1);
    StringBuilder form = new StringBuilder(Pattern.quote(parts[0]));
    for (int i = 1; i < parts.length; i++) {
      form.append(".*").append(Pattern.quote(parts[i]));
    }
    return pattern.isEmpty() || name.matches(form.toString());
  }

  boolean areSeveral() {
    return single.isEmpty();
  }

  /** Those that an instance reads when the job starts. */
  List<BlobInfo> of(int instance, int parallelism) {
    return files.stream()
        .filter(one -> Math.floorMod(one.name().hashCode(), parallelism) == instance)
        .toList();
  }

  /**
   * Opens one.
   *
   * @param name empty for the only one
   */
  BlobInput open(String name) throws IOException {
    if (name.isEmpty() && areSeveral()) {
      throw new IOException(
          given + " was a file when the position was taken, and is a directory now");
    }
    return store.openForeign(name.isEmpty() ? single : name);
  }

  /** What a message calls one. */
  String called(String name) {
    return name.isEmpty() ? given.toString() : given + ": " + name;
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
