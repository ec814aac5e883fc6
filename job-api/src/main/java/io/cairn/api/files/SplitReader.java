package io.cairn.api.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the file and the reader of the split that a {@link FileSource} reads, and tells a store
 * that is away from a file that cannot be read. Of the task's thread.
 */
final class SplitReader<T> implements Closeable {
  private final InputFiles files;
  private final ReadFormat<T> format;
  private final @Nullable NewFiles watched;
  private @Nullable OpenInput<T> file;
  private @Nullable RecordReader<T> reader;

  /**
   * @param watched null if no file comes later
   */
  SplitReader(InputFiles files, ReadFormat<T> format, @Nullable NewFiles watched) {
    this.files = files;
    this.format = format;
    this.watched = watched;
  }

  /** Opens a file in place of the one that is open. */
  OpenInput<T> open(String name) throws IOException {
    closeFile();
    OpenInput<T> open = OpenInput.open(files, name, format);
    file = open;
    return open;
  }

  /** The file of a split, checked to be the one that the split was made of. */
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

  /** The reader that stands where the split has been read to. */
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
   * Classifies what was thrown while a split was opened or read. Formats wrap the errors of stores
   * in their own.
   *
   * @return a {@link StoreAwayException} or an {@link UnreadableFileException}; the failure itself
   *     if the task was interrupted
   */
  Exception classified(FileSplit split, Exception failure) {
    if (failure instanceof StoreAwayException || Thread.currentThread().isInterrupted()) {
      return failure;
    }
    String called = called(split);
    if (file != null && file.bytes().isAway()) {
      return new StoreAwayException(called, failure);
    }
    if (failure instanceof NoSuchFileException
        || failure.getCause() instanceof NoSuchFileException) {
      return missing(split, failure);
    }
    return failure instanceof UnreadableFileException
        ? failure
        : UnreadableFileException.of(called, failure);
  }

  /** A file is deleted only if its directory is there without it. */
  private IOException missing(FileSplit split, Exception failure) {
    String called = called(split);
    try {
      var unused = files.store().listForeign("");
    } catch (IOException e) {
      return new StoreAwayException(called, e);
    }
    try {
      files.open(split.file()).close();
      return new StoreAwayException(called, failure);
    } catch (NoSuchFileException | AccessDeniedException e) {
      return new UnreadableFileException(
          called + " is gone, and no checkpoint has it as read; put it back", failure);
    } catch (IOException e) {
      return new StoreAwayException(called, e);
    }
  }

  /** What a message calls the file of a split. */
  String called(FileSplit split) {
    return files.called(split.file());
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

  /** Lets go of the file after a failure, which may recur as it is closed. */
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
