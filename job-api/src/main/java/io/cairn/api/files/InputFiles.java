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
 * The files that a source reads: one file, all files in a directory, or those that match a pattern.
 * Files whose names begin with a dot or an underscore are hidden and never read.
 *
 * <p>In a directory, the hash of a file's name decides which instance reads it. Each instance lists
 * the directory for itself, so a file that appears during the start is read either completely or
 * not at all.
 *
 * @param given the URI that the job has specified
 * @param single the name of the only file, or an empty string if the input is a directory
 * @param files the files of the directory with their lengths, or an empty list for a single file
 */
record InputFiles(URI given, BlobStore store, String single, List<BlobInfo> files)
    implements Closeable {

  private static final char ANY = '*';

  /**
   * The maximum number of files. At this limit, the read positions of the files add a few megabytes
   * to each checkpoint.
   */
  private static final int MOST_FILES = 50_000;

  /** Finds the files that a URI refers to now. */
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

  /** Opens a directory that the source watches for new files. The directory may still be empty. */
  static InputFiles watched(URI given, TaskContext context) throws IOException {
    boolean named = patternOf(given).isEmpty() && !given.getPath().endsWith("/");
    URI directory = named ? URI.create(given + "/") : given.resolve(".");
    return new InputFiles(given, context.openBlobStore(directory), "", List.of());
  }

  /** Returns the pattern that file names must match, or an empty string if any name is accepted. */
  private static String patternOf(URI given) {
    String path = given.getPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    return name.indexOf(ANY) < 0 ? "" : name;
  }

  /**
   * Lists the files and subdirectories whose names match the pattern and are not temporary, sorted
   * by name. If the directory is the output of a {@link TransactionalFileSink}, that sink's
   * committed files are listed instead. Any thread may call this method.
   */
  List<ForeignFile> now() throws IOException {
    String pattern = patternOf(given);
    List<ForeignFile> seen = store.listForeign("");
    if (pattern.isEmpty()
        && seen.stream()
            .anyMatch(
                one -> one.directory() && one.name().equals(TransactionalFileSink.COMMITTED))) {
      seen = store.listForeign(TransactionalFileSink.COMMITTED);
      for (ForeignFile one : seen) {
        if (one.directory() && !UnfinishedFiles.isHidden(one.name())) {
          throw new IOException(
              ("%s has the partition '%s', and subdirectories are not read; watch one partition,"
                      + " or write the files without partitionBy")
                  .formatted(given, one.name()));
        }
      }
    }
    List<ForeignFile> complete =
        seen.stream()
            .filter(one -> fits(one.name(), pattern) && !UnfinishedFiles.has(one.name(), pattern))
            .toList();
    if (complete.size() > MOST_FILES) {
      throw new IOException(
          "%s has %d files, and a source watches at most %d: move away files that have been read"
              .formatted(given, complete.size(), MOST_FILES));
    }
    return complete;
  }

  private static boolean isDirectory(URI directory, TaskContext context) {
    try (BlobStore within = context.openBlobStore(directory)) {
      return !within.list("").isEmpty();
    } catch (IOException e) {
      // The caller then reports why the file cannot be opened, which is the more useful error.
      return false;
    }
  }

  private static InputFiles inDirectory(
      URI given, URI directory, String pattern, TaskContext context) throws IOException {
    BlobStore store = context.openBlobStore(directory);
    try {
      List<BlobInfo> seen = store.list("").stream().filter(one -> matches(one, pattern)).toList();
      boolean ofSink =
          seen.stream().anyMatch(one -> isDirectoryNamed(one, TransactionalFileSink.COMMITTED));
      if (ofSink && pattern.isEmpty()) { // Only the committed files of a file sink are read.
        store.close();
        return inDirectory(
            given, directory.resolve(TransactionalFileSink.COMMITTED + "/"), "", context);
      }
      for (BlobInfo one : seen) {
        if (one.directory()) {
          throw new IOException(
              given
                  + " has the directory '"
                  + one.name()
                  + "': subdirectories are not read; use a file name pattern");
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

  private static boolean isDirectoryNamed(BlobInfo entry, String name) {
    return entry.directory() && entry.name().equals(name);
  }

  private static boolean matches(BlobInfo entry, String pattern) {
    return fits(entry.name(), pattern);
  }

  /** Returns whether a name is not hidden and matches the pattern. An empty pattern matches all. */
  static boolean fits(String name, String pattern) {
    if (UnfinishedFiles.isHidden(name)) {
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

  /** Returns the files that an instance reads when the job starts for the first time. */
  List<BlobInfo> of(int instance, int parallelism) {
    return files.stream()
        .filter(one -> Math.floorMod(one.name().hashCode(), parallelism) == instance)
        .toList();
  }

  /**
   * Opens a file.
   *
   * @param name the file's name, or an empty string for the only file
   */
  BlobInput open(String name) throws IOException {
    if (name.isEmpty() && areSeveral()) {
      throw new IOException(
          given + " was a file when the checkpoint was taken, and is a directory now");
    }
    return store.openForeign(name.isEmpty() ? single : name);
  }

  /** Returns the name of a file as it is shown in log and error messages. */
  String displayName(String name) {
    return name.isEmpty() ? given.toString() : given + ": " + name;
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
