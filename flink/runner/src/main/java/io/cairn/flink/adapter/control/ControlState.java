package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Fields;
import io.cairn.flink.adapter.plan.Plan;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * The state that the control task stores in each checkpoint. The control task stands in for Flink's
 * JobManager. Reading this state needs none of the job's classes.
 *
 * @param checkpointId the id under which Flink's operators know the checkpoint
 * @param checkpointOffset the difference between that id and Cairn's
 * @param origin the savepoint of Flink from which the job or an earlier version of it has started
 * @param chains how the job was divided into vertices
 * @param coordinators the state of each operator's coordinator, as the coordinator has written it
 */
public record ControlState(
    long checkpointId,
    long checkpointOffset,
    Optional<String> origin,
    List<Chain> chains,
    Map<OperatorID, byte[]> coordinators) {

  private static final int VERSION = 1;
  private static final int INITIAL_BUFFER_BYTES = 4096;

  /**
   * A vertex as it was at the checkpoint.
   *
   * @param id the id of its Cairn operator
   * @param operators its operators, beginning with its head
   */
  public record Chain(String id, int maxParallelism, List<ChainedOperator> operators) {
    /** Copies the list. */
    public Chain {
      operators = List.copyOf(operators);
    }

    static List<Chain> allOf(Plan plan) {
      return plan.vertices().stream()
          .map(vertex -> new Chain(vertex.id(), vertex.maxParallelism(), vertex.operators()))
          .toList();
    }
  }

  /** Copies the collections, but not the arrays. */
  public ControlState {
    chains = List.copyOf(chains);
    coordinators = Collections.unmodifiableMap(new LinkedHashMap<>(coordinators));
  }

  /** Returns the bytes that are stored. They begin with the version of their format. */
  public byte[] encode() throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(INITIAL_BUFFER_BYTES);
    out.writeInt(VERSION);
    out.writeLong(checkpointId);
    out.writeLong(checkpointOffset);
    Fields.writeOptional(out, origin, Fields::writeText);
    Fields.writeList(out, chains, ControlState::writeChain);
    Fields.writeMap(out, coordinators, Fields::writeOperatorId, Fields::writeBytes);
    return out.getCopyOfBuffer();
  }

  /**
   * Reads the stored bytes.
   *
   * @throws IOException if a later release has written them
   */
  public static ControlState decode(byte[] bytes) throws IOException {
    if (bytes.length == 0) {
      throw new IOException(
          "the checkpoint has no state, because the job has not enabled checkpoints;"
              + " use a savepoint");
    }
    DataInput in = new DataInputDeserializer(bytes);
    int version = in.readInt();
    if (version != VERSION) {
      throw new IOException(
          ("the state of %s has format %d, but this release reads only format %d;"
                  + " use the release that has written it")
              .formatted(Plan.CONTROL_ID, version, VERSION));
    }
    return new ControlState(
        in.readLong(),
        in.readLong(),
        Fields.readOptional(in, Fields::readText),
        Fields.readList(in, ControlState::readChain),
        Fields.readMap(in, Fields::readOperatorId, Fields::readBytes));
  }

  private static void writeChain(DataOutput out, Chain chain) throws IOException {
    Fields.writeText(out, chain.id());
    out.writeInt(chain.maxParallelism());
    Fields.writeList(out, chain.operators(), Fields::writeOperator);
  }

  private static Chain readChain(DataInput in) throws IOException {
    return new Chain(Fields.readText(in), in.readInt(), Fields.readList(in, Fields::readOperator));
  }
}
