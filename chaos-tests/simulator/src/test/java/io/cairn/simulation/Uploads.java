package io.cairn.simulation;

import io.cairn.agent.session.Report;
import io.cairn.agent.snapshot.JobPaths;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.uploads.JobUploads;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.SnapshotStats;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.storage.blob.AppendingStore;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.OpenFile;
import io.cairn.storage.snapshot.AckRecord;
import io.cairn.storage.snapshot.AppendRule;
import io.cairn.storage.snapshot.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Carries out the actions of the shipped {@link JobUploads}. It writes a file per snapshot, which
 * refers to files of its base.
 */
final class Uploads implements JobUploads.Actions<SnapshotHandle> {
  private final SimAgent agent;
  private final World world;
  private final SimStore store;
  private final Map<Long, JobUploads<SnapshotHandle>> jobs = new HashMap<>();
  private final Map<SnapshotId, SimAttempt> takers = new HashMap<>();
  private final Map<String, OpenSegment> open = new HashMap<>();
  private final Set<SnapshotId> storingAcks = new HashSet<>();
  private final Set<SnapshotId> inherited = new HashSet<>();
  private int files;

  /** The open segment of one task of one attempt. */
  private static final class OpenSegment {
    final String path;
    final OpenFile file;
    int length;
    long checkpoint;

    OpenSegment(String path, OpenFile file) {
      this.path = path;
      this.file = file;
    }
  }

  /** Stands for the index of a snapshot, which lists the paths of its files. */
  record Index(long checkpoint, List<String> files) {}

  Uploads(SimAgent agent, SimStore store) {
    this.agent = agent;
    this.world = agent.cluster().world();
    this.store = store;
    agent.disk().ids().forEach(inherited::add);
    agent.disk().ids().forEach(id -> job(id.jobId()).inherited(id, agent.disk().handle(id)));
  }

  private JobUploads<SnapshotHandle> job(long id) {
    return jobs.computeIfAbsent(id, absent -> new JobUploads<>());
  }

  void view(JobView view) {
    job(view.getJobId()).view(view, this);
    prune(view.getJobId());
  }

  void taken(SimAttempt attempt, SimDisk.Kept snapshot) {
    agent.disk().put(snapshot);
    takers.put(snapshot.id(), attempt);
    job(attempt.jobId()).taken(snapshot.id(), this);
    prune(attempt.jobId());
  }

  private void prune(long job) {
    agent.disk().deleteIf(id -> id.jobId() == job && !job(job).keeps(id));
  }

  /** Returns the tasks that have taken a snapshot, even if they were an earlier process's. */
  private SimAttempt taker(SnapshotId id) {
    return takers.computeIfAbsent(
        id,
        absent -> {
          world.count("upload resumed");
          world.trace(agent.id, "resumes task %d of checkpoint %d", id.task(), id.checkpointId());
          Deploy deploy = agent.disk().get(id).deploy();
          return new SimAttempt(deploy, deploy.getPlaces(id.task()).getPart(), agent);
        });
  }

  /** As in the product, a write that is under way may still reach the store. */
  @Override
  public void cancel(SnapshotId id) {
    takers.remove(id);
  }

  void restored(long job, int task, long checkpoint, SnapshotHandle handle) {
    job(job).restored(checkpoint, task, handle);
  }

  @Override
  public void upload(SnapshotId id, RunningCheckpoint running, SnapshotHandle base) {
    SimAttempt attempt = taker(id);
    byte[] state = agent.disk().get(id).state();
    files++;
    boolean storesAck =
        running.getStoresAcks()
            && !inherited.contains(id)
            && (id.task() > 0 || !running.getMetadataTemplate().isEmpty());
    if (storesAck) {
      storingAcks.add(id);
    }
    long checkpoint = running.getCheckpointId();
    String root = JobPaths.root(attempt.jobId(), running);
    String path =
        "segments/"
            + checkpoint
            + "-"
            + attempt.attempt()
            + "-"
            + agent.id
            + "-"
            + agent.nonce()
            + "-"
            + (appends(running) ? "t" + id.task() + "-" + new UUID(id.attempt(), files) : files)
            + (storesAck ? AckRecord.MARK : "")
            + (appends(running) ? AppendingStore.MARK : "")
            + ".seg";
    world.after(
        attempt.faults().uploadDelay(),
        agent.life(),
        () ->
            agent
                .cluster()
                .ailments()
                .without(
                    agent.id,
                    agent.life(),
                    () -> write(attempt, id, new Content(root, path, state, running, base)),
                    Ailments.Ailment.CUT_FROM_STORE,
                    Ailments.Ailment.HANGING_UPLOADS,
                    Ailments.Ailment.STUCK_THREAD));
  }

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Content(
      String root, String path, byte[] state, RunningCheckpoint running, SnapshotHandle base) {}

  private boolean appends(RunningCheckpoint running) {
    return running.getAppends() && store.mayAppend();
  }

  private void write(SimAttempt attempt, SnapshotId id, Content content) {
    if (appends(content.running())) {
      append(attempt, id, content);
      return;
    }
    String full = content.root() + "/" + content.path();
    SnapshotHandle handle = handleOf(attempt, id, content, content.path().length());
    byte[] file = contentOf(id, content, handle);
    BlobOutput out;
    try {
      out = store.create(full);
      out.write(file, 0, file.length);
    } catch (IOException e) {
      declined(attempt, id);
      return;
    }
    world.after(
        attempt.faults().uploadDelay(),
        agent.life(),
        () -> {
          try {
            out.close();
          } catch (IOException e) {
            declined(attempt, id);
            return;
          }
          written(id, handle);
        });
  }

  private void append(SimAttempt attempt, SnapshotId id, Content content) {
    String key = id.jobId() + "/" + id.attempt() + "/" + id.task();
    List<String> ofBase = content.base() == null ? List.of() : content.base().getSegmentsList();
    OpenSegment segment = open.remove(key);
    try {
      if (segment != null
          && segment.path.contains(AckRecord.MARK) == storingAcks.contains(id)
          && AppendRule.allows(segment.path, segment.checkpoint, id.checkpointId(), ofBase)
          && world.chance(0.8)) {
        world.count("snapshot appended");
      } else {
        segment =
            new OpenSegment(
                content.path(),
                store.createOpen(content.root() + "/" + content.path()).orElseThrow());
      }
      Content appended =
          new Content(
              content.root(), segment.path, content.state(), content.running(), content.base());
      SnapshotHandle handle =
          handleOf(attempt, id, appended, segment.length + segment.path.length());
      byte[] bytes = contentOf(id, appended, handle);
      segment.file.write(Arrays.copyOf(bytes, bytes.length + OpenFile.paddingAfter(bytes.length)));
      segment.length += bytes.length + OpenFile.paddingAfter(bytes.length);
      segment.file.sync();
      segment.checkpoint = id.checkpointId();
      open.put(key, segment);
      world.after(attempt.faults().uploadDelay(), agent.life(), () -> written(id, handle));
    } catch (IOException e) {
      declined(attempt, id);
    }
  }

  private void declined(SimAttempt attempt, SnapshotId id) {
    takers.remove(id);
    if (!agent.life().isOver() && job(id.jobId()).failed(id)) {
      attempt.report(id.task(), TaskPhase.TASK_PHASE_DECLINED, id.checkpointId());
    }
  }

  /** Returns the bytes of a snapshot. Each task stores its own ack, which is the worst case. */
  private byte[] contentOf(SnapshotId id, Content content, SnapshotHandle handle) {
    byte[] snapshot = withPath(content.path(), content.state());
    if (!storingAcks.contains(id)) {
      return snapshot;
    }
    RunningCheckpoint running = content.running();
    Bytes template =
        id.task() == 0 ? Bytes.copyOf(running.getMetadataTemplate().toByteArray()) : Bytes.EMPTY;
    byte[] ack =
        new AckRecord(
                id.checkpointId(),
                new AckRecord.Head(running.getRetainedList(), template),
                new TreeMap<>(Map.of(id.task(), SnapshotHandles.fromWire(handle))))
            .encode(content.path());
    return ByteBuffer.allocate(snapshot.length + ack.length).put(snapshot).put(ack).array();
  }

  private SnapshotHandle handleOf(SimAttempt attempt, SnapshotId id, Content content, int offset) {
    List<String> segments = new ArrayList<>();
    if (content.base() != null) {
      content.base().getSegmentsList().stream()
          .filter(path -> world.chance(0.6))
          .forEach(segments::add);
      world.count("incremental snapshot");
    }
    segments.remove(content.path());
    segments.add(content.path());
    agent
        .cluster()
        .indexes()
        .put(content.path() + "@" + offset, new Index(id.checkpointId(), segments));
    boolean large = attempt.graph().operator(id.task()).equals(Standbys.LARGE_OPERATOR);
    long claimedBytes = large ? agent.cluster().setup().stateBytes() : 0;
    return SnapshotHandle.newBuilder()
        .setSegment(content.path())
        .setIndexOffset(offset)
        .setIndexLength(content.state().length)
        .setIndexCrc32C(crc(content.state()))
        .addAllSegments(segments)
        .setStateBytes(Math.max(claimedBytes, content.state().length))
        .build();
  }

  private void written(SnapshotId id, SnapshotHandle handle) {
    agent.disk().uploaded(id, handle);
    job(id.jobId()).uploaded(id, handle, this);
  }

  @Override
  public void acknowledge(SnapshotId id, SnapshotHandle handle) {
    var unused = taker(id); // This counts the ack of an inherited snapshot.
    takers.remove(id);
    agent.report(
        new Report.Ack(
            CheckpointComplete.newBuilder()
                .setJobId(id.jobId())
                .setAttempt(id.attempt())
                .setTask(id.task())
                .setCheckpointId(id.checkpointId())
                .setHandle(handle)
                .setStats(SnapshotStats.newBuilder().setStoredAcks(storingAcks.remove(id) ? 1 : 0))
                .build()));
  }

  /** A file begins with its own path, so that one file is never taken for another. */
  static byte[] withPath(String path, byte[] state) {
    byte[] name = path.getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(name.length + state.length).put(name).put(state).array();
  }

  static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  /**
   * Reads and verifies a snapshot and all it refers to. As in the product, the index always comes
   * from the store, and each file comes from one of the agent's copies if that has it.
   */
  byte[] read(SimAttempt attempt, SnapshotHandle handle) throws IOException {
    for (String path : handle.getSegmentsList()) {
      if (copied(attempt, path) == null) {
        open(attempt, path).close();
      }
    }
    try (BlobInput in = open(attempt, handle.getSegment())) {
      byte[] state = new byte[handle.getIndexLength()];
      byte[] copied = copied(attempt, handle.getSegment());
      // The copy of an open segment may be older than the snapshot.
      if (copied == null || copied.length < handle.getIndexOffset() + state.length) {
        in.readFully(handle.getIndexOffset(), state, 0, state.length);
      } else {
        world.count("task restores from a copy");
        System.arraycopy(copied, (int) handle.getIndexOffset(), state, 0, state.length);
      }
      Violation.unless(
          crc(state) == handle.getIndexCrc32C(), "%s has other bytes", handle.getSegment());
      return state;
    }
  }

  private byte[] copied(SimAttempt attempt, String path) {
    return attempt.isOfAnotherJob() ? null : agent.copies().file(attempt.jobId(), path);
  }

  private BlobInput open(SimAttempt attempt, String path) throws IOException {
    try {
      return store.open(attempt.restoreRoot() + "/" + path);
    } catch (java.nio.file.NoSuchFileException e) {
      agent.cluster().ledger().missing(attempt.jobId(), attempt.attempt(), path);
      throw e;
    }
  }
}
