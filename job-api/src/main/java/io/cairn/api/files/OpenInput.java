package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that a source is reading at the moment. Only the task's thread may use this class.
 *
 * @param name the name by which splits refer to the file. It is empty if the source reads a single
 *     file.
 * @param displayName the file's name as it is shown in log and error messages
 */
record OpenInput<T>(String name, String displayName, ReopenedInput bytes, RecordFile<T> records)
    implements Closeable {

  private static final Logger log = LoggerFactory.getLogger(OpenInput.class);

  private static final String WAY_OUT =
      "To read files that grow while the job runs, use the file source's tail(). For new files in a"
          + " directory, use watch()";

  static <T> OpenInput<T> open(InputFiles files, String name, ReadFormat<T> format)
      throws IOException {
    String displayName = files.displayName(name);
    ReopenedInput bytes;
    try {
      bytes = new ReopenedInput(() -> files.open(name));
    } catch (NoSuchFileException e) {
      throw e;
    } catch (AccessDeniedException | IllegalArgumentException e) {
      throw UnreadableFileException.of(displayName, e);
    } catch (IOException e) {
      throw new StoreAwayException(displayName, e);
    }
    try {
      return new OpenInput<>(name, displayName, bytes, format.open(bytes));
    } catch (IOException | RuntimeException e) {
      boolean away = bytes.isAway();
      bytes.close();
      throw away
          ? new StoreAwayException(displayName, e)
          : UnreadableFileException.of(displayName, e);
    }
  }

  /**
   * Checks that the file has not changed since the split was made. Appended bytes are allowed,
   * because they belong to no split.
   *
   * @param watched whether the source watches the directory for new files. Such a source handles
   *     appended bytes elsewhere, so no warning about them is logged here.
   */
  void check(FileSplit split, boolean watched) throws IOException {
    long now = bytes.length();
    if (now == split.fileLength() && !Fingerprint.isTaken(split.fingerprint())) {
      return;
    }
    if (now < split.fileLength() || !isUnchanged(split)) {
      throw new UnreadableFileException(
          "%s has changed: it had %d bytes at the checkpoint and has %s now; %s"
              .formatted(
                  displayName,
                  split.fileLength(),
                  now == split.fileLength() ? "different bytes" : now,
                  watched ? "put it back" : "the job cannot go on from there. " + WAY_OUT),
          null);
    }
    if (now > split.fileLength() && !watched) {
      log.warn(
          "{} has grown by {} bytes, which are not read. {}",
          displayName,
          now - split.fileLength(),
          WAY_OUT);
    }
  }

  private boolean isUnchanged(FileSplit split) throws IOException {
    return split.fingerprint() == Fingerprint.OF_NOTHING
        || split.fingerprint() == Fingerprint.upTo(bytes, split.fileLength());
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
