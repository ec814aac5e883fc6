package io.cairn.coordinator.checker;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.codec.StoredMetadata;
import io.cairn.coordinator.invariants.Violation;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.Recovery;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.FoundCheckpoint;
import io.cairn.coordinator.store.SnapshotNeeds;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the facts of a world into the files of a store, as the shipped classes encode them. */
final class StoreContents {
  static final JobId JOB = new JobId(1);
  static final String DIRECTORY = StorePaths.job(JOB);

  /** A file. If its path is empty, it stands for a write that has not reached the store. */
  record File(String path, ByteString content) {
    static final File NONE = new File("", ByteString.EMPTY);
  }

  private StoreContents() {}

  static byte[] metadata(CheckpointState checkpoint) {
    return metadata(checkpoint, checkpoint.tasks().handles());
  }

  static Bytes template(CheckpointState open) {
    return Bytes.copyOf(
        metadata(
            open, Collections.nCopies(open.taskCount(), SnapshotHandle.inline(new byte[0], 0))));
  }

  /** Each task has an agent of its own, and only that of the first task gets the template. */
  static Fact storedAck(Fact.StoresAcks storing, int task, SnapshotHandle handle) {
    String segment = handle.segment().orElseThrow().value() + AckRecord.MARK;
    AckRecord.Head head =
        task == 0 ? storing.head() : new AckRecord.Head(storing.head().retained(), Bytes.EMPTY);
    AckRecord record =
        new AckRecord(
            storing.id().value(), head, new TreeMap<>(Map.of(task, SnapshotNeeds.of(handle))));
    return new Fact.AckStored(storing.id(), segment, ByteString.copyFrom(record.encode(segment)));
  }

  private static byte[] metadata(CheckpointState checkpoint, List<SnapshotHandle> handles) {
    JobGraph graph =
        new JobGraph(
            List.of(OperatorNode.of("task", OperatorNode.Kind.SOURCE, checkpoint.taskCount())),
            List.of(),
            128);
    JobSettings settings = new JobSettings(1_000, 60_000, 0, 1, 3, 1_000);
    return MetadataCodec.encode(
        new StoredMetadata(
            1,
            "cluster",
            JOB,
            new JobSpec("job", graph, "0".repeat(64), "Job", new TreeMap<>(), settings),
            checkpoint.id(),
            checkpoint.attempt(),
            checkpoint.kind(),
            0,
            handles,
            new StoredMetadata.Floors(1, checkpoint.id(), checkpoint.attempt(), 1),
            checkpoint.savepoint() == null ? "" : checkpoint.savepoint().name(),
            checkpoint.kind() == CheckpointKind.SAVEPOINT));
  }

  /**
   * Returns a list of alternatives for each write. The store may hold any choice of one from each,
   * because a write that is allowed may be done, torn or outstanding, and may even follow the
   * deletion of its file.
   */
  static List<List<File>> alternatives(List<Fact.OfStore> facts) {
    List<List<File>> all = new ArrayList<>();
    for (Fact.OfStore fact : facts) {
      if (fact instanceof Fact.Committing written) {
        all.add(ofMetadata(facts, written));
      } else if (fact instanceof Fact.AckStored ack) {
        File segment = new File(DIRECTORY + "/" + ack.segment(), ack.record());
        boolean durable =
            facts.contains(new Fact.InSegments(ack.id()))
                && !facts.contains(new Fact.Discardable(ack.id()));
        all.add(durable ? List.of(segment) : List.of(segment, File.NONE));
      } else if (fact instanceof Fact.Markable due) {
        File mark = new File(StorePaths.mark(DIRECTORY, due.ids()), ByteString.EMPTY);
        all.add(
            facts.contains(new Fact.Marked(due.ids())) ? List.of(mark) : List.of(mark, File.NONE));
      }
    }

    return all;
  }

  private static List<File> ofMetadata(List<Fact.OfStore> facts, Fact.Committing written) {
    List<File> files = new ArrayList<>();
    files.add(new File(StorePaths.pending(written.directory()), written.metadata()));
    boolean completed = facts.contains(new Fact.Completed(written.id()));
    if (!completed
        || facts.contains(new Fact.InSegments(written.id()))
        || facts.contains(new Fact.Discardable(written.id()))) {
      File last = files.get(files.size() - 1);
      files.add(new File(last.path(), last.content().substring(0, written.metadata().size() / 2)));
      files.add(File.NONE);
    }
    if (completed) {
      files.add(new File(StorePaths.metadata(written.directory()), written.metadata()));
    }
    return files;
  }

  static StoreReader reader(List<File> files) {
    InMemoryBlobStore store = new InMemoryBlobStore();
    for (File file : files) {
      if (!file.path().isEmpty()) {
        store.overwrite(file.path(), file.content().toByteArray());
      }
    }
    return new StoreReader(store);
  }

  /** Returns the restore point and the completed savepoints, if all allowed writes are done. */
  static List<Recovery.Stored> adoptable(World world) {
    List<File> files = new ArrayList<>();
    for (List<File> one : alternatives(world.all(Fact.OfStore.class))) {
      File last = one.get(one.size() - 1);
      files.add(last.equals(File.NONE) ? one.get(0) : last);
    }
    StoreReader reader = reader(files);
    List<Recovery.Stored> stored = new ArrayList<>();
    try {
      FoundCheckpoint point = reader.restorePoint(DIRECTORY);
      for (StoreReader.Listed listed : reader.list(DIRECTORY)) {
        FoundCheckpoint found = reader.read(listed.directory());
        if (found != null && (found.equals(point) || (listed.savepoint() && found.completed()))) {
          stored.add(stored(found.metadata()));
        }
      }
    } catch (IOException e) {
      throw new Violation("lost log: the store cannot be read: " + e.getMessage());
    }
    return stored;
  }

  private static Recovery.Stored stored(StoredMetadata metadata) {
    List<Ack> acks = new ArrayList<>();
    metadata
        .handles()
        .forEach(handle -> acks.add(new Ack(acks.size(), handle, SnapshotStats.NONE)));
    return new Recovery.Stored(
        metadata.checkpoint(),
        metadata.kind(),
        metadata.attempt(),
        acks,
        0,
        Leaders.METADATA,
        metadata.kind().isSavepoint() ? new SavepointInfo(metadata.savepoint(), "", "") : null,
        Leaders.CONTEXT);
  }
}
