package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.encoding.format.NewerFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the metadata files of checkpoints. A file consists of the magic number {@code
 * CRNMETA1}, a {@link StoredMetadata} message, and a CRC32C of these two parts (4 bytes,
 * big-endian). The bytes depend only on the checkpoint, so every leader writes the same file.
 */
public final class MetadataCodec {
  private static final String MAGIC_TEXT = "CRNMETA1";
  private static final byte[] MAGIC = MAGIC_TEXT.getBytes(StandardCharsets.US_ASCII);
  private static final int VERSION = 1;
  private static final int EXPECTED_BYTES_EACH = 256;
  private static final String WHAT = "the checkpoint's metadata";

  private MetadataCodec() {}

  /**
   * Encodes the metadata of a checkpoint that every task has acknowledged.
   *
   * @throws IllegalArgumentException if the checkpoint is not in the state, or an ack is missing
   */
  public static byte[] encode(ClusterState state, JobId jobId, CheckpointId id) {
    JobState job = state.job(jobId);
    CheckpointState checkpoint = job == null ? null : job.checkpoint(id);
    if (job == null || checkpoint == null) {
      throw new IllegalArgumentException("no checkpoint " + id + " of " + jobId);
    }
    return encode(state.clusterId(), job, checkpoint);
  }

  /**
   * Encodes the metadata of a checkpoint that every task has acknowledged.
   *
   * @throws IllegalArgumentException when an ack is missing
   */
  public static byte[] encode(String clusterId, JobState job, CheckpointState checkpoint) {
    return encode(clusterId, job, checkpoint, handles(checkpoint));
  }

  private static byte[] encode(
      String clusterId, JobState job, CheckpointState checkpoint, List<SnapshotHandle> handles) {
    JobSpec spec = job.specOf(checkpoint);
    JobSettings settings = RequestContext.of(checkpoint).settings();
    return encode(
        new StoredMetadata(
            VERSION,
            clusterId,
            job.id(),
            settings == null ? spec : spec.withPolicy(settings),
            checkpoint.id(),
            checkpoint.attempt(),
            checkpoint.kind(),
            checkpoint.requestedWallMillis(),
            handles,
            new StoredMetadata.Floors(
                RequestContext.of(checkpoint).floors().job(),
                checkpoint.id(),
                checkpoint.attempt(),
                RequestContext.of(checkpoint).floors().incarnation()),
            checkpoint.savepoint() == null ? "" : checkpoint.savepoint().name(),
            RequestContext.of(checkpoint).servesRestarts()));
  }

  /** Encodes the metadata of an unfinished checkpoint, with an empty handle for each task. */
  public static byte[] template(String clusterId, JobState job, CheckpointState checkpoint) {
    SnapshotHandle empty = SnapshotHandle.inline(new byte[0], 0);
    return encode(clusterId, job, checkpoint, Collections.nCopies(checkpoint.taskCount(), empty));
  }

  /** Encodes the metadata as a file. */
  public static byte[] encode(StoredMetadata metadata) {
    WireBuffer out = new WireBuffer(metadata.handles().size() * EXPECTED_BYTES_EACH);
    out.raw(MAGIC);
    RecordFormat.of(StoredMetadata.class).write(out, metadata);
    out.fixed(Integer.reverseBytes(out.crc32c()), Integer.BYTES);
    return out.toArray();
  }

  private static List<SnapshotHandle> handles(CheckpointState checkpoint) {
    List<SnapshotHandle> handles = checkpoint.tasks().handles();
    if (handles.size() != checkpoint.taskCount()) {
      throw new IllegalArgumentException(
          "checkpoint "
              + checkpoint.id()
              + " has "
              + handles.size()
              + " of "
              + checkpoint.taskCount()
              + " acks");
    }
    return handles;
  }

  /** Returns the length and checksum of a file, for the event MetadataDurable. */
  public static MetadataStamp stampOf(byte[] file) {
    return new MetadataStamp(file.length, crc(file, Math.max(0, file.length - Integer.BYTES)));
  }

  /** Returns the length and checksum of the file that a completed checkpoint has or will get. */
  public static MetadataStamp stampOf(ClusterState state, JobId job, CheckpointId id) {
    CheckpointState checkpoint = state.existing(job).existing(id);
    return checkpoint.completedInSegments()
        ? stampOf(encode(state, job, id))
        : checkpoint.metadata();
  }

  /** Returns whether the checksum at the end of the file matches the bytes before it. */
  public static boolean endsWithItsChecksum(byte[] file) {
    int end = file.length - Integer.BYTES;
    return end >= 0 && ByteBuffer.wrap(file).getInt(end) == crc(file, end);
  }

  /**
   * Decodes a file.
   *
   * @throws io.cairn.encoding.format.NewerFormatException if a newer release has written the file
   * @throws IOException if the file is damaged. After either exception, the caller must assume
   *     nothing about which other files the checkpoint refers to
   */
  public static StoredMetadata decode(byte[] file) throws IOException {
    int end = file.length - Integer.BYTES;
    if (end < MAGIC.length || !Arrays.equals(file, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      if (endsWithItsChecksum(file)) {
        NewerFormat.refuse(WHAT, MAGIC_TEXT, file);
      }
      throw new IOException("not a checkpoint's metadata: the magic is missing");
    }
    if (!endsWithItsChecksum(file)) {
      throw new IOException("the checkpoint's metadata is damaged: the checksum differs");
    }
    byte[] content = Arrays.copyOfRange(file, MAGIC.length, end);
    try {
      int version = RecordCodec.version(content);
      NewerFormat.refuse(WHAT, VERSION, version);
      if (version != VERSION) {
        throw new IOException("checkpoint metadata of the unknown version " + version);
      }
      return RecordCodec.decode(StoredMetadata.class, content);
    } catch (IllegalArgumentException e) {
      throw new IOException("the checkpoint's metadata is invalid: " + e.getMessage(), e);
    }
  }

  private static int crc(byte[] file, int length) {
    CRC32C crc = new CRC32C();
    crc.update(file, 0, length);
    return (int) crc.getValue();
  }
}
