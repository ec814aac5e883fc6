package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Rope;
import java.util.Optional;
import java.util.UUID;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.runtime.state.PhysicalStateHandleID;
import org.apache.flink.runtime.state.StreamStateHandle;

/** Shows a {@link Rope} to Flink as a stream of state. Two handles are never equal. */
@SuppressWarnings("serial") // The handle never leaves its process.
final class RopeHandle implements StreamStateHandle {
  private final Rope bytes;
  private final PhysicalStateHandleID id = new PhysicalStateHandleID(UUID.randomUUID().toString());

  RopeHandle(Rope bytes) {
    this.bytes = bytes;
  }

  Rope bytes() {
    return bytes;
  }

  @Override
  public FSDataInputStream openInputStream() {
    return bytes.open();
  }

  @Override
  public Optional<byte[]> asBytesIfInMemory() {
    return Optional.empty();
  }

  @Override
  public PhysicalStateHandleID getStreamStateHandleID() {
    return id;
  }

  @Override
  public long getStateSize() {
    return bytes.length();
  }

  /** Does nothing, because {@link SubtaskOperatorState} deletes the files. */
  @Override
  public void discardState() {}
}
