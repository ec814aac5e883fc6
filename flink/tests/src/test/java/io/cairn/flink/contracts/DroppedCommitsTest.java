package io.cairn.flink.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.flink.FlinkProgram;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.CommitterInitContext;
import org.apache.flink.api.connector.sink2.CommittingSinkWriter;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.SupportsCommitter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.Test;

/** A committer that gives up a transaction fails its job, where Flink would go on without it. */
final class DroppedCommitsTest {
  private static final AtomicInteger COMMITS = new AtomicInteger();

  private static final class Expiring implements Sink<Long>, SupportsCommitter<Long> {
    private static final long serialVersionUID = 1;

    @Override
    public SinkWriter<Long> createWriter(WriterInitContext context) {
      return new CommittingSinkWriter<Long, Long>() {
        @Override
        public void write(Long number, Context unused) {}

        @Override
        public void flush(boolean endOfInput) {}

        @Override
        public Collection<Long> prepareCommit() {
          return List.of(1L);
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public Committer<Long> createCommitter(CommitterInitContext context) {
      return new Committer<>() {
        @Override
        public void commit(Collection<CommitRequest<Long>> requests) {
          COMMITS.incrementAndGet();
          requests.forEach(one -> one.signalFailedWithKnownReason(new IOException("expired")));
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public SimpleVersionedSerializer<Long> getCommittableSerializer() {
      return new SimpleVersionedSerializer<>() {
        @Override
        public int getVersion() {
          return 1;
        }

        @Override
        public byte[] serialize(Long transaction) {
          return new byte[0];
        }

        @Override
        public Long deserialize(int version, byte[] bytes) {
          return 1L;
        }
      };
    }
  }

  @Test
  void theJobFailsWithoutARestartAndNamesTheWayOut() {
    FlinkProgram program =
        FlinkProgram.of(
                env -> {
                  env.setParallelism(1).fromSequence(1, 1).sinkTo(new Expiring());
                  env.execute();
                })
            .with("execution.checkpointing.interval", "1 h");

    String trace =
        ExceptionUtils.stringifyException(
            assertThrows(JobExecutionException.class, program::runOnCairn));

    assertTrue(trace.contains("cairn.allow-lost-transactions=true"), trace);
    assertEquals(1, COMMITS.get());
  }
}
