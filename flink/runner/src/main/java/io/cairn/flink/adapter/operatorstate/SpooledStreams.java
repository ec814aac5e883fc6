package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Spool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.apache.flink.runtime.state.CheckpointStateOutputStream;
import org.apache.flink.runtime.state.CheckpointStreamFactory;
import org.apache.flink.runtime.state.CheckpointedStateScope;
import org.apache.flink.runtime.state.StreamStateHandle;

/**
 * The streams to which Flink's operators write their state for {@link SubtaskOperatorState#save}.
 */
public record SpooledStreams(Supplier<Path> directory) implements CheckpointStreamFactory {
  @Override
  public CheckpointStateOutputStream createCheckpointStateOutputStream(
      CheckpointedStateScope scope) {
    return new Output(new Spool(directory));
  }

  @Override
  public boolean canFastDuplicate(StreamStateHandle handle, CheckpointedStateScope scope) {
    return false;
  }

  @Override
  public List<StreamStateHandle> duplicate(
      List<StreamStateHandle> handles, CheckpointedStateScope scope) {
    throw new UnsupportedOperationException("operator state is not duplicated");
  }

  private static final class Output extends CheckpointStateOutputStream {
    private final Spool spool;

    Output(Spool spool) {
      this.spool = spool;
    }

    @Override
    public void write(int value) throws IOException {
      spool.write(value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      spool.write(bytes, offset, length);
    }

    @Override
    public long getPos() {
      return spool.length();
    }

    @Override
    public StreamStateHandle closeAndGetHandle() throws IOException {
      return new RopeHandle(spool.toRope());
    }

    @Override
    public void flush() {}

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
