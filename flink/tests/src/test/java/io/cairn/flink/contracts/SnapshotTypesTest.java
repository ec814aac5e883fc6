package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.flink.FlinkProgram;
import io.cairn.local.RestartingJob;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.checkpoint.CheckpointOptions;
import org.apache.flink.runtime.checkpoint.CheckpointType;
import org.apache.flink.runtime.checkpoint.SavepointType;
import org.apache.flink.runtime.checkpoint.SnapshotType;
import org.apache.flink.runtime.state.CheckpointStreamFactory;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFutures;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator can tell a savepoint from a checkpoint, as Paimon's committer does for its tags. */
@Tag("slow")
final class SnapshotTypesTest {
  private static final List<SnapshotType> seen = new CopyOnWriteArrayList<>();

  /** Has keyed state, which Flink treats differently in some types of snapshots. */
  private static final class Witness extends AbstractStreamOperator<Long>
      implements OneInputStreamOperator<Long, Long> {
    private static final long serialVersionUID = 1;

    @Override
    public void processElement(StreamRecord<Long> record) throws Exception {
      getPartitionedState(new ValueStateDescriptor<>("last", Types.LONG)).update(record.getValue());
    }

    @Override
    public OperatorSnapshotFutures snapshotState(
        long id, long timestamp, CheckpointOptions options, CheckpointStreamFactory streams)
        throws Exception {
      seen.add(options.getCheckpointType());
      return super.snapshotState(id, timestamp, options, streams);
    }
  }

  @Test
  void onlyTheSavepointsOfAUserAreSavepoints(@TempDir Path directory) throws Exception {
    var source =
        new DataGeneratorSource<Long>(
            n -> n, Long.MAX_VALUE, RateLimiterStrategy.perSecond(50), Types.LONG);
    FlinkProgram program =
        FlinkProgram.of(
                flink -> {
                  flink
                      .fromSource(source, WatermarkStrategy.noWatermarks(), "in")
                      .keyBy(n -> n % 3, Types.LONG)
                      .transform("witness", Types.LONG, new Witness());
                  flink.execute();
                })
            .with("parallelism.default", "1")
            .with("execution.checkpointing.interval", "1h");
    try (RestartingJob job = RestartingJob.of(program.job(), Map.of()).start()) {
      job.checkpoint();
      job.savepoint(directory.resolve("running"));
      job.rescale(1);
      job.stopWithSavepoint(directory.resolve("last"));
    }
    assertEquals(
        List.of(
            CheckpointType.CHECKPOINT,
            SavepointType.savepoint(SavepointFormatType.NATIVE),
            CheckpointType.CHECKPOINT,
            SavepointType.suspend(SavepointFormatType.NATIVE)),
        seen);
  }
}
