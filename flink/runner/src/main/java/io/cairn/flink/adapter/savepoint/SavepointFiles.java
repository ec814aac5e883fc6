package io.cairn.flink.adapter.savepoint;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.checkpoint.Checkpoints;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.metadata.CheckpointMetadata;
import org.apache.flink.runtime.state.CompletedCheckpointStorageLocation;
import org.apache.flink.runtime.state.IncrementalKeyedStateHandle.HandleAndLocalPath;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedStateHandle;
import org.apache.flink.runtime.state.StreamStateHandle;
import org.apache.flink.runtime.state.filemerging.SegmentFileStateHandle;
import org.apache.flink.runtime.state.filesystem.AbstractFsCheckpointStorageAccess;
import org.apache.flink.runtime.state.filesystem.FileStateHandle;

/**
 * Finds the files of a savepoint, and says what is wrong with them. The message of each exception
 * has the cause and the way out, and the caller adds the savepoint's location.
 */
final class SavepointFiles {
  private static final String COPY_AGAIN =
      "copy the savepoint's whole directory again, or take another savepoint";

  /** Unlike a savepoint, a checkpoint names its files by their absolute paths. */
  private static final String LEAVE_IN_PLACE =
      "end Flink's job, which deletes old checkpoints, and start from its last one, with all files"
          + " where Flink has written them";

  /** The name of the directory of a checkpoint, which has the checkpoint's id. */
  private static final Pattern CHECKPOINT = Pattern.compile("chk-([0-9]{1,18})");

  private SavepointFiles() {}

  /** Finds the metadata of a savepoint, given its directory or the file {@code _metadata}. */
  static CompletedCheckpointStorageLocation find(String path) throws IOException {
    try {
      return AbstractFsCheckpointStorageAccess.resolveCheckpointPointer(path);
    } catch (FileNotFoundException e) {
      throw new IOException(
          "there is no file _metadata: name the directory that Flink has printed when the"
              + " savepoint was complete, or the directory chk-N of a retained checkpoint",
          e);
    } catch (IOException | IllegalArgumentException e) {
      // Flink names the reason, such as a missing plugin for the file system, only in the cause.
      throw new IOException((e.getCause() == null ? e : e.getCause()).getMessage(), e);
    }
  }

  static CheckpointMetadata readMetadata(
      CompletedCheckpointStorageLocation location, ClassLoader loader) throws IOException {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(location.getMetadataHandle().openInputStream()))) {
      try {
        return Checkpoints.loadCheckpointMetadata(in, loader, location.getExternalPointer());
      } catch (IOException | RuntimeException e) {
        throw new IOException(
            "its metadata is truncated or damaged, or is not from this or an earlier version of"
                + " Flink: "
                + COPY_AGAIN,
            e);
      }
    }
  }

  /** Returns the newest complete checkpoint beside a checkpoint, unless that is the newest. */
  static Optional<String> newerThan(String checkpoint) {
    Path own = new Path(checkpoint);
    Path newest = own;
    try {
      FileSystem files = own.getFileSystem();
      FileStatus[] siblings = idOf(own) < 0 ? null : files.listStatus(own.getParent());
      for (FileStatus sibling : Objects.requireNonNullElse(siblings, new FileStatus[0])) {
        Path other = sibling.getPath();
        if (idOf(other) > idOf(newest) && files.exists(new Path(other, "_metadata"))) {
          newest = other;
        }
      }
    } catch (IOException e) {
      // A job may start from a checkpoint whose parent directory its user may not list.
      return Optional.empty();
    }
    return newest.equals(own) ? Optional.empty() : Optional.of(newest.toString());
  }

  private static long idOf(Path directory) {
    Matcher name = CHECKPOINT.matcher(directory.getName());
    return name.matches() ? Long.parseLong(name.group(1)) : -1;
  }

  /**
   * Checks that each file of an operator's state is at least as long as the metadata records. Only
   * RocksDB's files have checksums, which the tasks verify.
   */
  static void checkLengths(OperatorState state, boolean isCheckpoint) throws IOException {
    for (OperatorSubtaskState subtask : state.getStates()) {
      for (StreamStateHandle stream : streamsOf(subtask)) {
        if (stream instanceof FileStateHandle file) {
          checkLength(file.getFilePath(), file.getStateSize(), isCheckpoint);
        } else if (stream instanceof SegmentFileStateHandle part && part.getStateSize() > 0) {
          // Flink has merged several files of a checkpoint into one.
          checkLength(part.getFilePath(), part.getStartPos() + part.getStateSize(), isCheckpoint);
        }
      }
    }
  }

  /** Returns the files of a database of RocksDB. */
  static List<HandleAndLocalPath> filesOf(IncrementalRemoteKeyedStateHandle database) {
    return Stream.concat(database.getSharedState().stream(), database.getPrivateState().stream())
        .toList();
  }

  private static List<StreamStateHandle> streamsOf(OperatorSubtaskState subtask) {
    List<StreamStateHandle> streams = new ArrayList<>();
    subtask.getManagedOperatorState().forEach(each -> streams.add(each.getDelegateStateHandle()));
    subtask.getRawOperatorState().forEach(each -> streams.add(each.getDelegateStateHandle()));
    List<KeyedStateHandle> keyed = new ArrayList<>(subtask.getManagedKeyedState());
    keyed.addAll(subtask.getRawKeyedState());
    for (KeyedStateHandle handle : keyed) {
      if (handle instanceof KeyGroupsStateHandle groups) {
        streams.add(groups.getDelegateStateHandle());
      } else if (handle instanceof IncrementalRemoteKeyedStateHandle database) {
        streams.add(database.getMetaDataStateHandle());
        filesOf(database).forEach(file -> streams.add(file.getHandle()));
      }
    }
    return streams;
  }

  private static void checkLength(Path file, long recorded, boolean isCheckpoint)
      throws IOException {
    String name = isCheckpoint ? file.toString() : file.getName();
    String wayOut = isCheckpoint ? LEAVE_IN_PLACE : COPY_AGAIN;
    long length;
    try {
      length = file.getFileSystem().getFileStatus(file).getLen();
    } catch (FileNotFoundException e) {
      throw new IOException("its file %s is missing: %s".formatted(name, wayOut), e);
    }
    if (length < recorded && !hasByteAt(file, recorded - 1)) {
      throw new IOException(
          "its file %s has only %d of %d bytes: %s".formatted(name, length, recorded, wayOut));
    }
  }

  /** HDFS lists too short a length for a file that Flink has synced and not closed. */
  private static boolean hasByteAt(Path file, long position) throws IOException {
    try (FSDataInputStream in = file.getFileSystem().open(file)) {
      in.seek(position);
      return in.read() >= 0;
    } catch (EOFException e) {
      return false;
    }
  }
}
