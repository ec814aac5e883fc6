package io.cairn.storage.snapshot;

import io.cairn.storage.blob.BlobStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one attempt to upload a {@link SegmentGroup}. That is a group of snapshots, called
 * <i>members</i>, which are written together into large files in the blob store, called
 * <i>segments</i>. Several threads may use this class at once, each for a different group.
 *
 * <p>If the attempt succeeds, the segments are durable and the members' futures are completed. If
 * it fails, this class tries to delete the segments that it has written.
 */
final class SegmentWriter {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentWriter.class);

  private final BlobStore store;
  private final UploadQueue queue;
  private final BandwidthLimit limit;
  private final long segmentBytes;
  private final Executor closers;
  private final StoredIndexes indexes;
  private final AppendedSegments appended;
  private final SparseSegments sparse;
  private final UploadLanes lanes;

  /** What the writer shares with the rest of the uploader. */
  record Shared(
      UploadQueue queue, BandwidthLimit limit, AppendedSegments appended, SparseSegments sparse) {}

  /** Creates a writer. Each full segment is closed on a thread of {@code closers}. */
  SegmentWriter(BlobStore store, UploadSettings settings, Executor closers, Shared shared) {
    this.store = store;
    this.segmentBytes = settings.segmentBytes();
    this.closers = closers;
    this.queue = shared.queue();
    this.limit = shared.limit();
    this.appended = shared.appended();
    this.sparse = shared.sparse();
    // A lane has room for two checkpoints, so that one savepoint holds up nothing at all.
    this.lanes = new UploadLanes(2 * settings.workers());
    this.indexes = new StoredIndexes(store);
  }

  /** The failure to read one member's local files. It does not affect the other members. */
  record MemberFailure(UploadMember member, IOException cause) {}

  /**
   * Writes the group's segments. Each call uses new file names.
   *
   * @return null on success. If a member's local files could not be read, the result is that
   *     member's failure.
   * @throws CancellationException if the group was cancelled
   * @throws IOException if the blob store failed
   */
  @Nullable MemberFailure write(SegmentGroup group) throws IOException {
    group.pause(0);
    queue.accept(group);
    try (UploadLanes.Turn turn = lanes.turnOf(group)) {
      Planned first = plan(group.members().get(0));
      turn.awaitRoomFor(first.writer().totalBytes());
      SegmentTarget segments = targetFor(group, turn, first);
      List<MemberUpload> uploads = new ArrayList<>();
      try {
        MemberFailure failure = writeMembers(group, turn, first, segments, uploads);
        if (failure != null) {
          segments.remove();
          return failure;
        }
        appendAcks(group, segments, uploads);
        segments.close();
      } catch (IOException | RuntimeException | Error e) {
        segments.remove();
        throw e;
      }
      complete(group, segments, uploads);
      return null;
    } finally {
      queue.stopAccepting(group);
    }
  }

  /** A member with the indexes that it builds on, and with what it has to write. */
  private record Planned(
      UploadMember member,
      Map<StoredSnapshot, SnapshotIndex> bases,
      MemberWriter writer,
      Set<String> sparse) {}

  private Planned plan(UploadMember member) throws IOException {
    Map<StoredSnapshot, SnapshotIndex> bases = baseIndexes(member);
    Set<String> toLeave = sparse.of(member.key());
    MemberWriter writer = new MemberWriter(member.request(), List.copyOf(bases.values()), toLeave);
    return new Planned(member, bases, writer, toLeave);
  }

  private SegmentTarget targetFor(SegmentGroup group, UploadLanes.Turn turn, Planned first)
      throws IOException {
    SegmentOutput.Gate gate =
        bytes -> group.pause(turn.isSmall() ? limit.reserveSmall(bytes) : limit.reserve(bytes));
    UploadRequest request = first.member().request();
    SegmentTarget open =
        first.member().appends() && first.writer().totalBytes() <= AppendedSegments.MAX_APPEND_BYTES
            ? appended.begin(group.key(), request, gate)
            : null;
    return open != null ? open : new SegmentSeries(store, group.key(), segmentBytes, gate, closers);
  }

  private @Nullable MemberFailure writeMembers(
      SegmentGroup group,
      UploadLanes.Turn turn,
      Planned first,
      SegmentTarget segments,
      List<MemberUpload> uploads)
      throws IOException {
    Deque<UploadMember> next = new ArrayDeque<>(group.members());
    while (!next.isEmpty()) {
      UploadMember member = next.remove();
      try {
        // The first member is always written, because its segment must hold the acks of the others.
        StoredSnapshot inline = uploads.isEmpty() ? null : inline(member);
        if (inline != null) {
          uploads.add(new MemberUpload(inline, null));
        } else {
          Planned planned = uploads.isEmpty() ? first : plan(member);
          long bytes = segments.position() + planned.writer().totalBytes();
          if (bytes > SegmentUploader.MAX_GROUP_BYTES) {
            if (!uploads.isEmpty()) {
              next.addFirst(member);
              putBackAll(group, next);
              break;
            }
            queue.stopAccepting(group);
          }
          turn.awaitRoomFor(bytes);
          uploads.add(upload(planned, segments));
        }
      } catch (LocalReadException e) {
        return new MemberFailure(member, e.failure());
      }
      UploadMember joined = next.isEmpty() ? queue.joinNext(group) : null;
      if (joined != null) {
        next.add(joined);
      }
    }
    return null;
  }

  private static @Nullable StoredSnapshot inline(UploadMember member) throws LocalReadException {
    try {
      return InlineSnapshots.tryInline(member.request());
    } catch (IOException e) {
      throw new LocalReadException(e);
    }
  }

  private static void appendAcks(
      SegmentGroup group, SegmentTarget segments, List<MemberUpload> uploads) throws IOException {
    List<UploadMember> members = group.members();
    SortedMap<Integer, StoredSnapshot> snapshots = new TreeMap<>();
    AckRecord.Head head = null;
    for (int i = 0; i < uploads.size(); i++) {
      UploadMember.Acked acked = members.get(i).acked();
      if (acked != null) {
        snapshots.put(acked.task(), uploads.get(i).result());
        head = acked.head();
      }
    }
    if (head != null) {
      segments.appendAcks(
          new AckRecord(group.key().checkpointId(), head, snapshots)
              .encode(segments.lastSegment()));
    }
  }

  private void putBackAll(SegmentGroup group, Deque<UploadMember> members) {
    while (!members.isEmpty()) {
      queue.putBack(group, members.removeLast());
    }
  }

  private void complete(SegmentGroup group, SegmentTarget segments, List<MemberUpload> uploads) {
    List<SnapshotIndex> written = new ArrayList<>();
    for (MemberUpload upload : uploads) {
      SnapshotIndex index = upload.index();
      if (index != null) {
        indexes.remember(group.key().jobRoot(), upload.result(), index);
        written.add(index);
      }
    }
    sparse.written(group.key(), segments.lengths(), written);
    // COMMIT POINT: the segments are durable, so their snapshots may be referenced from now on.
    if (!group.complete(uploads.stream().map(MemberUpload::result).toList())) {
      segments.remove();
      throw new CancellationException("upload of " + group.key() + " was cancelled");
    }
  }

  /** An uploaded snapshot. An inline one has no index. */
  private record MemberUpload(StoredSnapshot result, @Nullable SnapshotIndex index) {}

  private static MemberUpload upload(Planned planned, SegmentTarget segments) throws IOException {
    UploadRequest request = planned.member().request();
    MemberWriter writer = planned.writer();
    SnapshotIndex index = writer.writeBlocks(segments);
    StoredSnapshot base = request.base();
    if (base != null && planned.bases().containsKey(base)) {
      SnapshotIndex shorter =
          index.inheriting(planned.bases().get(base), SnapshotIndex.Location.of(base));
      SnapshotIndex.Parent parent = shorter.parent();
      if (parent != null && !planned.sparse().contains(parent.location().segment())) {
        index = shorter;
      }
    }
    byte[] encoded = index.encode();
    if (encoded.length > StoredSnapshot.MAX_INDEX_BYTES) {
      throw new LocalReadException(
          new IOException(
              request.task()
                  + ": the snapshot has too many files: its index has "
                  + encoded.length
                  + " bytes, but the maximum is "
                  + StoredSnapshot.MAX_INDEX_BYTES));
    }
    SegmentFormat.Entry entry = segments.appendIndex(encoded);
    TreeSet<String> needed = index.segments();
    needed.add(segments.lastSegment());
    StoredSnapshot result =
        new StoredSnapshot(
            segments.lastSegment(),
            entry.offset(),
            entry.length(),
            entry.crc32c(),
            List.copyOf(needed),
            request.local().stateBytes(),
            writer.writtenBytes() + encoded.length,
            Bytes.EMPTY);
    return new MemberUpload(result, index);
  }

  /**
   * Returns the indexes of the <i>bases</i>, which are the earlier snapshots whose files this
   * upload may reuse. An index tells where those files are stored.
   */
  private Map<StoredSnapshot, SnapshotIndex> baseIndexes(UploadMember member) throws IOException {
    UploadRequest request = member.request();
    Map<StoredSnapshot, SnapshotIndex> bases = new LinkedHashMap<>();
    if (request.base() != null) {
      addIndex(request, request.base(), true, bases);
    }
    for (StoredSnapshot old : member.rescaledFrom()) {
      // The rescale may have used a local copy because the blob store has lost this snapshot. A
      // cached index would hide that.
      addIndex(request, old, false, bases);
    }
    return bases;
  }

  /** Adds the index of a base to a map, unless the base has no index or that index is damaged. */
  private void addIndex(
      UploadRequest request,
      StoredSnapshot base,
      boolean cached,
      Map<StoredSnapshot, SnapshotIndex> bases)
      throws IOException {
    if (base.isInline() || appended.isAnyLost(request.jobRoot(), base.segments())) {
      return;
    }
    try {
      bases.put(
          base,
          cached
              ? indexes.get(request.jobRoot(), base, request.task())
              : StoredIndexes.read(store, request.jobRoot(), base, request.task()));
    } catch (CorruptSnapshotException e) {
      // Fall back to uploading the files. That is always correct, and does not depend on the
      // damaged base.
      LOG.atWarn()
          .addKeyValue("task", request.task())
          .log("checkpoint {} is uploaded in full: {}", request.checkpointId(), e.getMessage());
    }
  }
}
