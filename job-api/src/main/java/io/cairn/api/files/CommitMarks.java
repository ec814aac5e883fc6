package io.cairn.api.files;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Commits the files of a {@link TransactionalFileSink}, and keeps the proof of it. A committed file
 * is no proof, because readers may take it away at any time.
 *
 * <p>A task commits its files in the order of their numbers. So one empty file for each attempt is
 * enough, whose name says up to which number the commit has begun. This <em>mark</em> is written
 * after the pending files have been seen, and before they are moved. A file that is no longer
 * pending is thus committed if a mark covers it, and lost otherwise.
 *
 * <p>Old marks give way to a <em>horizon</em>, up to which every attempt counts as committed. See
 * docs/internals/formats.md. Only one thread may use an instance at a time.
 */
final class CommitMarks {
  static final String DIRECTORY = "_commits";

  /** A task keeps the marks of so many attempts, and one horizon. */
  static final int KEPT = 8;

  private static final long HORIZON = Long.MAX_VALUE;
  private static final Pattern NAME =
      Pattern.compile("job-(\\d{1,18})\\.(\\d{1,18})\\.(\\d{1,18}|and-older)");
  private static final Comparator<Mark> BY_ATTEMPT =
      Comparator.comparingLong(Mark::job).thenComparingLong(Mark::attempt);

  private record Mark(String task, long job, long attempt, long sequence) {
    static Mark of(SinkFileName file) {
      SinkFileName.Owner owner = file.owner();
      return new Mark(
          DIRECTORY + "/" + owner.cluster() + "." + owner.operatorId() + "." + owner.instance(),
          owner.jobId(),
          file.attempt(),
          file.sequence());
    }

    String path() {
      return task
          + "/job-"
          + job
          + "."
          + attempt
          + "."
          + (sequence == HORIZON ? "and-older" : sequence);
    }

    boolean covers(Mark other) {
      int order = BY_ATTEMPT.compare(this, other);
      return task.equals(other.task)
          && (sequence == HORIZON ? order >= 0 : order == 0 && sequence >= other.sequence);
    }
  }

  private final BlobStore store;
  private final String directory;

  /** The mark that this instance has written last. */
  private @Nullable Mark last;

  /** Creates an instance for a sink's store, whose name is for messages. */
  CommitMarks(BlobStore store, String directory) {
    this.store = store;
    this.directory = directory;
  }

  /** Returns the path of a file in {@code pending/}, given its path below {@code committed/}. */
  static String pending(String file) {
    return TransactionalFileSink.PENDING + "/" + nameOf(file);
  }

  static String nameOf(String file) {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  private static String committed(String file) {
    return TransactionalFileSink.COMMITTED + "/" + file;
  }

  private static Mark markOf(String file) throws NoSuchFileException {
    return SinkFileName.parse(nameOf(file))
        .map(Mark::of)
        .orElseThrow(
            () ->
                new NoSuchFileException(
                    file, null, "this is not the name of a file sink's transaction"));
  }

  /** Returns whether a file is pending or has been committed. The order is that of its life. */
  boolean knows(String file) throws IOException {
    Mark mark = markOf(file);
    return store.exists(pending(file))
        || store.exists(committed(file))
        || stored(mark.task()).stream().anyMatch(one -> one.covers(mark));
  }

  /**
   * Commits the files of a transaction, unless that has happened.
   *
   * @param files their paths below {@code committed/}
   * @throws NoSuchFileException if one of them is lost
   */
  void commit(List<String> files) throws IOException {
    Mark newest = null;
    for (String file : files) {
      Mark mark = markOf(file);
      if (!knows(file)) {
        throw lost(file, mark);
      }
      newest = newest != null && newest.covers(mark) ? newest : mark;
    }
    if (newest == null) {
      return;
    }
    create(store, newest.path());
    for (String file : files) {
      move(store, pending(file), committed(file));
    }
    tidyUp(newest);
  }

  /** Creates an empty file, unless it exists. */
  static void create(BlobStore store, String path) throws IOException {
    try {
      store.create(path).close();
    } catch (FileAlreadyExistsException e) {
      // An earlier try has got this far.
    }
  }

  /** Moves a file that a mark covers, unless it has been moved. */
  static void move(BlobStore store, String from, String to) throws IOException {
    try {
      store.publishOnce(from, to); // COMMIT POINT: from here on, readers see these records.
    } catch (NoSuchFileException e) {
      if (store.exists(from)) {
        throw new IOException("the directory of " + to + " was moved during the commit", e);
      }
    }
  }

  private void tidyUp(Mark newest) throws IOException {
    if (last == null || !newest.covers(last)) {
      prune(newest.task());
    } else if (!newest.equals(last) && !store.delete(last.path())) {
      prune(newest.task()); // Another mark has replaced the last one, and may cover this one too.
    }
    last = newest;
  }

  private void prune(String task) throws IOException {
    List<Mark> all = new ArrayList<>(stored(task));
    List<Mark> attempts =
        all.stream()
            .filter(one -> one.sequence() != HORIZON && !isRedundant(one, all))
            .sorted(BY_ATTEMPT.reversed())
            .toList();
    if (attempts.size() > KEPT) {
      Mark horizon =
          new Mark(task, attempts.get(KEPT).job(), attempts.get(KEPT).attempt(), HORIZON);
      create(store, horizon.path());
      all.add(horizon);
    }
    for (Mark mark : all) {
      if (isRedundant(mark, all)) {
        store.delete(mark.path());
      }
    }
  }

  private static boolean isRedundant(Mark mark, List<Mark> all) {
    return all.stream().anyMatch(other -> !other.equals(mark) && other.covers(mark));
  }

  private List<Mark> stored(String task) throws IOException {
    return store.list(task).stream()
        .map(file -> NAME.matcher(file.name()))
        .filter(Matcher::matches)
        .map(
            name ->
                new Mark(
                    task,
                    Long.parseLong(name.group(1)),
                    Long.parseLong(name.group(2)),
                    name.group(3).equals("and-older") ? HORIZON : Long.parseLong(name.group(3))))
        .toList();
  }

  private NoSuchFileException lost(String file, Mark mark) {
    return new NoSuchFileException(
        "transaction " + file,
        null,
        "its file is lost: it is neither in "
            + directory
            + "/pending nor committed, but a completed checkpoint names it; if the job"
            + " wrote to another directory before, use that directory; if it started from a"
            + " savepoint, start from the checkpoint before it. If a release before 0.6.0"
            + " committed the file and a reader has moved it, or to go on without its records,"
            + " create the empty file "
            + mark.path()
            + " in that directory");
  }
}
