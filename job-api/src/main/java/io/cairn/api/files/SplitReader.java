package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the open file and the reader for the split that a {@link FileSource} is reading. After a
 * failure, it also decides whether the whole file store is unavailable or just this file is
 * unreadable. Only the task's thread may use this class.
 */
final class SplitReader<T> implements Closeable {
  private final InputFiles files;
  private final ReadFormat<T> format;
  private final @Nullable NewFiles watched;
  private @Nullable OpenInput<T> file;
  private @Nullable RecordReader<T> reader;

  /**
   * Creates a reader with no file open.
   *
   * @param watched the state of the watched directory, or null if the source does not watch one
   */
  SplitReader(InputFiles files, ReadFormat<T> format, @Nullable NewFiles watched) {
    this.files = files;
    this.format = format;
    this.watched = watched;
  }

  /** Closes the open file, if there is one, and opens another. */
  OpenInput<T> open(String name) throws IOException {
    closeFile();
    OpenInput<T> open = OpenInput.open(files, name, format);
    file = open;
    return open;
  }

  /** Returns the file of a split. When it opens the file, it checks that the file is unchanged. */
  OpenInput<T> fileOf(FileSplit split) throws IOException {
    OpenInput<T> open = file;
    if (open == null || !open.name().equals(split.file())) {
      open = open(split.file());
      open.check(split, watched != null);
      if (watched != null) {
        watched.opened(split, open.bytes());
      }
    }
    return open;
  }

  /** Returns a reader that is positioned at the split's next record. */
  RecordReader<T> readerOf(FileSplit split) throws IOException {
    RecordReader<T> open = reader;
    if (open == null) {
      RecordFile<T> records = fileOf(split).records();
      open =
          split.begun()
              ? records.at(split.at(), split.index())
              : records.from(Math.max(split.at(), records.begin()));
      reader = open;
    }
    return open;
  }

  /**
   * Classifies an exception from opening or reading a split. The exception's type alone is not
   * enough, because formats wrap store errors in their own exceptions.
   *
   * @return a {@link StoreAwayException} or an {@link UnreadableFileException}, or the given
   *     exception if the task was interrupted
   */
  Exception classified(FileSplit split, Exception failure) {
    if (failure instanceof StoreAwayException || Thread.currentThread().isInterrupted()) {
      return failure;
    }
    String displayName = displayName(split);
    if (file != null && file.bytes().isAway()) {
      return new StoreAwayException(displayName, failure);
    }
    if (failure instanceof NoSuchFileException
        || failure.getCause() instanceof NoSuchFileException) {
      return missing(split, failure);
    }
    return failure instanceof UnreadableFileException
        ? failure
        : UnreadableFileException.of(displayName, failure);
  }

  /** Classifies a missing file. It counts as deleted only if its directory can still be listed. */
  private IOException missing(FileSplit split, Exception failure) {
    String displayName = displayName(split);
    try {
      var unused = files.store().listForeign("");
    } catch (IOException e) {
      return new StoreAwayException(displayName, e);
    }
    try {
      files.open(split.file()).close();
      return new StoreAwayException(displayName, failure);
    } catch (NoSuchFileException | AccessDeniedException e) {
      return new UnreadableFileException(
          displayName + " is gone, but no checkpoint records it as fully read; put it back",
          failure);
    } catch (IOException e) {
      return new StoreAwayException(displayName, e);
    }
  }

  /** Returns the name of the split's file as it is shown in log and error messages. */
  String displayName(FileSplit split) {
    return files.displayName(split.file());
  }

  void closeReader() throws IOException {
    RecordReader<T> open = reader;
    reader = null;
    if (open != null) {
      open.close();
    }
  }

  void closeFile() throws IOException {
    OpenInput<T> open = file;
    file = null;
    try (open) {
      closeReader();
    }
  }

  /** Closes the file after a failure. An error in closing is attached to that failure. */
  void abandon(Exception failure) {
    try {
      closeFile();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  @Override
  public void close() throws IOException {
    try (files) {
      closeFile();
    }
  }
}
