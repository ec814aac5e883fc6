package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that a source reads now. Of the task's thread.
 *
 * @param name as in its parts; empty for the only one
 * @param called in messages
 */
record OpenInput<T>(String name, String called, ReopenedInput bytes, RecordFile<T> records)
    implements Closeable {

  private static final Logger log = LoggerFactory.getLogger(OpenInput.class);

  private static final String WAY_OUT =
      "Files that are written while the job runs are read by FileSource.….tail(), and new ones in a"
          + " directory by .watch()";

  static <T> OpenInput<T> open(InputFiles files, String name, ReadFormat<T> format)
      throws IOException {
    String called = files.called(name);
    ReopenedInput bytes;
    try {
      bytes = new ReopenedInput(() -> files.open(name));
    } catch (NoSuchFileException e) {
      throw e;
    } catch (AccessDeniedException | IllegalArgumentException e) {
      throw UnreadableFileException.of(called, e);
    } catch (IOException e) {
      throw new StoreAwayException(called, e);
    }
    try {
      return new OpenInput<>(name, called, bytes, format.open(bytes));
    } catch (IOException | RuntimeException e) {
      boolean away = bytes.isAway();
      bytes.close();
      throw away ? new StoreAwayException(called, e) : UnreadableFileException.of(called, e);
    }
  }

  /**
   * A part of it is what it was. What was added behind does not matter: none of it belongs to a
   * part.
   *
   * @param watched whether the source finds out by itself what has become of the file
   */
  void check(FileSplit split, boolean watched) throws IOException {
    long now = bytes.length();
    if (now == split.fileLength() && !Fingerprint.isTaken(split.print())) {
      return;
    }
    if (now < split.fileLength() || !isAsItWas(split)) {
      throw new UnreadableFileException(
          "%s has changed: it had %d bytes at the checkpoint and has %s now; %s"
              .formatted(
                  called,
                  split.fileLength(),
                  now == split.fileLength() ? "others" : now,
                  watched ? "put it back" : "the job cannot go on from there. " + WAY_OUT),
          null);
    }
    if (now > split.fileLength() && !watched) {
      log.warn(
          "{} has grown by {} bytes, which are not read. {}",
          called,
          now - split.fileLength(),
          WAY_OUT);
    }
  }

  private boolean isAsItWas(FileSplit split) throws IOException {
    return split.print() == Fingerprint.OF_NOTHING
        || split.print() == Fingerprint.upTo(bytes, split.fileLength());
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
