package io.cairn.api.files;

import io.cairn.api.TaskContext;
import io.cairn.api.files.TaskMarks.Mark;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
 * <p>Old marks give way to a <em>horizon</em>, up to which every attempt counts as committed.
 * {@link TaskMarks} has the rules, and docs/internals/formats.md the names. Only one thread may use
 * an instance at a time.
 */
final class CommitMarks {
  static final String DIRECTORY = "_commits";

  /** A mark, and the directory of its task. */
  private record Placed(String task, Mark mark) {
    String path() {
      return task + "/" + mark.fileName();
    }

    boolean includes(Placed other) {
      return task.equals(other.task) && mark.includes(other.mark);
    }
  }

  private final BlobStore store;
  private final String directory;
  private final SinkFileName.Owner owner;
  private final Mark label;
  private boolean labelled;

  /** The mark that this instance has written last. */
  private @Nullable Placed last;

  /** Creates an instance for a sink's store, whose name is for messages. */
  CommitMarks(BlobStore store, String directory, TaskContext context) {
    this.store = store;
    this.directory = directory;
    this.owner = SinkFileName.Owner.of(context);
    // A job whose name is unknown has no predecessors. No real name has a blank.
    String name = context.jobName().isEmpty() ? "job " + context.jobId() : context.jobName();
    String hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    this.label =
        new Mark(TaskMarks.Kind.LABEL, owner.jobId(), context.attempt(), 0, hash.replace("-", ""));
  }

  private static String taskOf(SinkFileName.Owner owner) {
    return DIRECTORY + "/" + owner.cluster() + "." + owner.operatorId() + "." + owner.instance();
  }

  /**
   * Leaves the job's label, so that no horizon of another job covers this task's files. Call it
   * before a checkpoint can name such a file.
   */
  void label() throws IOException {
    if (!labelled && !stored(taskOf(owner)).hasLabel(owner.jobId())) {
      create(store, new Placed(taskOf(owner), label).path());
    }
    labelled = true;
  }

  /** Describes the output that a job of this name has committed here in another cluster, if any. */
  Optional<String> ofOtherCluster() throws IOException {
    for (BlobInfo task : store.list(DIRECTORY)) {
      if (task.directory()
          && !task.name().startsWith(owner.cluster() + ".")
          && task.name().matches("[0-9a-f]{8}\\..*")
          && stored(task.path()).hasOutputOf(label.name())) {
        return Optional.of(
            "%s has output of a job of this name, from the cluster whose id begins with %s"
                .formatted(directory, task.name().substring(0, task.name().indexOf('.'))));
      }
    }
    return Optional.empty();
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

  private static Placed markOf(String file) throws NoSuchFileException {
    return SinkFileName.parse(nameOf(file))
        .map(name -> new Placed(taskOf(name.owner()), Mark.of(name)))
        .orElseThrow(
            () ->
                new NoSuchFileException(
                    file, null, "this is not the name of a file sink's transaction"));
  }

  /** Returns whether a file is pending or has been committed. The order is that of its life. */
  boolean knows(String file) throws IOException {
    Placed mark = markOf(file);
    return store.exists(pending(file))
        || store.exists(committed(file))
        || stored(mark.task()).covers(mark.mark());
  }

  /**
   * Commits the files of a transaction, unless that has happened.
   *
   * @param files their paths below {@code committed/}
   * @throws NoSuchFileException if one of them is lost
   */
  void commit(List<String> files) throws IOException {
    Placed newest = null;
    for (String file : files) {
      Placed mark = markOf(file);
      if (!knows(file)) {
        throw lost(file, mark);
      }
      newest = newest != null && newest.includes(mark) ? newest : mark;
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

  private void tidyUp(Placed newest) throws IOException {
    if (last == null || !newest.includes(last)) {
      prune(newest.task());
    } else if (!newest.equals(last) && !store.delete(last.path())) {
      prune(newest.task()); // Another mark has replaced the last one, and may cover this one too.
    }
    last = newest;
  }

  private void prune(String task) throws IOException {
    TaskMarks marks = stored(task);
    // In another cluster, the id and the name of this job mean nothing.
    boolean isOwnCluster = task.startsWith(DIRECTORY + "/" + owner.cluster() + ".");
    Optional<Mark> horizon = isOwnCluster ? marks.nextHorizon(label) : Optional.empty();
    if (horizon.isPresent()) {
      create(store, new Placed(task, horizon.get()).path());
      marks = marks.with(horizon.get());
    }
    for (Mark mark : marks.redundant(label)) {
      store.delete(new Placed(task, mark).path());
    }
  }

  private TaskMarks stored(String task) throws IOException {
    return new TaskMarks(
        store.list(task).stream().flatMap(file -> Mark.parse(file.name()).stream()).toList());
  }

  private NoSuchFileException lost(String file, Placed mark) {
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
