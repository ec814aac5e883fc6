package io.cairn.flink.adapter.operatorstate;

import io.cairn.api.JobDefinitionException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeutils.base.ListSerializer;
import org.apache.flink.api.common.typeutils.base.LongSerializer;
import org.apache.flink.api.common.typeutils.base.MapSerializer;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.apache.flink.api.java.typeutils.runtime.kryo.KryoSerializer;
import org.apache.flink.core.fs.CloseableRegistry;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.state.DefaultOperatorStateBackendBuilder;
import org.apache.flink.runtime.state.OperatorStateBackend;
import org.apache.flink.util.StateMigrationException;

/**
 * Refuses the return to a cut in which a file sink has unfinished files, if a later version has
 * gone on from that cut.
 *
 * <ul>
 *   <li>The sink would truncate an open file to its length at the cut. The newer checkpoints refer
 *       to the rest of the file, so the job could no longer go on from them without a loss. A cut
 *       that is really taken has no open files. But the newest checkpoint of a job that was
 *       cancelled, hung or kept failing serves as its cut too, and so does the savepoint of a stop.
 *   <li>The later version has compacted and deleted the files that waited for that in the cut.
 *       Flink's compaction would look for them after each checkpoint, and fail.
 * </ul>
 */
public final class ContinuedFiles {

  /** The states in which {@code FileSink} and the older file sinks keep their buckets. */
  private static final List<String> STATES = List.of("writer_raw_states", "bucket-states");

  /** The state in which the coordinator of SQL's compaction keeps the files that wait for it. */
  private static final String COMPACTION_STATE = "files-state";

  /** Begins the state of a bucket. Flink cannot change it without breaking its savepoints. */
  private static final int BUCKET_MAGIC = 0x1e764b79;

  /** The version and the length that precede what a versioned serializer has written. */
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private ContinuedFiles() {}

  /**
   * Checks the state of one operator, before the operator is opened.
   *
   * @param continued asks the agent whether the state is that of such a cut
   * @throws JobDefinitionException if the restore would truncate a file, or miss one
   */
  public static void refuse(boolean continued, OperatorSubtaskState state, ClassLoader loader)
      throws IOException {
    if (!continued) {
      return;
    }
    for (String name : STATES) {
      var buckets = new ListStateDescriptor<>(name, BytePrimitiveArraySerializer.INSTANCE);
      for (byte[] bucket : read(state, buckets, loader)) {
        if (isBucketWithOpenFile(bucket)) {
          throw new JobDefinitionException(
              "a file sink has an open file in the cut, and a later version has continued that"
                  + " file; the return would truncate it, so roll back on today's state with"
                  + " --keep-state");
        }
      }
    }
    if (read(state, filesToCompact(), loader).stream()
        .flatMap(byCheckpoint -> byCheckpoint.values().stream())
        .anyMatch(byPartition -> !byPartition.isEmpty())) {
      throw new JobDefinitionException(
          "a file sink has files to compact in the cut, and a later version has compacted and"
              + " deleted them; roll back on today's state with --keep-state");
    }
  }

  private static ListStateDescriptor<Map<Long, Map<String, List<Path>>>> filesToCompact() {
    var paths = new KryoSerializer<>(Path.class, new ExecutionConfig().getSerializerConfig());
    var partitions = new MapSerializer<>(StringSerializer.INSTANCE, new ListSerializer<>(paths));
    return new ListStateDescriptor<>(
        COMPACTION_STATE, new MapSerializer<>(LongSerializer.INSTANCE, partitions));
  }

  /**
   * Returns the elements of a list, or nothing if the operator has no list of this name and type.
   */
  private static <T> List<T> read(
      OperatorSubtaskState state, ListStateDescriptor<T> list, ClassLoader loader)
      throws IOException {
    var handles = state.getManagedOperatorState();
    List<T> elements = new ArrayList<>();
    if (handles.stream()
        .noneMatch(one -> one.getStateNameToPartitionOffsets().containsKey(list.getName()))) {
      return elements;
    }
    try (CloseableRegistry streams = new CloseableRegistry();
        OperatorStateBackend backend =
            new DefaultOperatorStateBackendBuilder(
                    loader, new ExecutionConfig(), false, handles, streams)
                .build()) {
      backend.getListState(list).get().forEach(elements::add);
      return elements;
    } catch (StateMigrationException e) {
      return List.of(); // The operator that compacts has another list under the same name.
    } catch (Exception e) {
      throw new IOException("the state of a sink cannot be searched for unfinished files", e);
    }
  }

  /** A bucket begins with its id, its path, a time, and whether it has an open file. */
  static boolean isBucketWithOpenFile(byte[] element) throws IOException {
    if (element.length < HEADER_BYTES + Integer.BYTES) {
      return false;
    }
    var in = new DataInputDeserializer(element, HEADER_BYTES, element.length - HEADER_BYTES);
    if (in.readInt() != BUCKET_MAGIC) {
      return false; // Every other sink keeps the state of its writer under the same name.
    }
    in.skipBytesToRead(Integer.BYTES); // the version of the id
    in.skipBytesToRead(in.readInt());
    in.skipBytesToRead(in.readUnsignedShort());
    in.skipBytesToRead(Long.BYTES);
    return in.readBoolean();
  }
}
