package io.cairn.flink.adapter.operatorstate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobDefinitionException;
import java.io.File;
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.sink.writer.FileWriterBucketState;
import org.apache.flink.connector.file.table.stream.compact.CompactCoordinator;
import org.apache.flink.connector.file.table.stream.compact.CompactMessages.InputFile;
import org.apache.flink.connector.file.table.stream.compact.CompactOperator;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.io.SimpleVersionedSerialization;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.api.functions.sink.filesystem.InProgressFileWriter.InProgressFileRecoverable;
import org.apache.flink.streaming.api.functions.sink.filesystem.OutputStreamBasedPartFileWriter.OutputStreamBasedInProgressFileRecoverable;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the states of file sinks as Flink's own serializers and operators write them. */
class ContinuedFilesTest {
  @TempDir File directory;

  private byte[] bucket(long createdMillis, InProgressFileRecoverable open) throws IOException {
    Path path = Path.fromLocalFile(directory);
    return SimpleVersionedSerialization.writeVersionAndSerialize(
        FileSink.forRowFormat(path, new SimpleStringEncoder<>()).build().getWriterStateSerializer(),
        new FileWriterBucketState("2027-01-04--01", path, createdMillis, open));
  }

  @Test
  void anOpenFileIsFound() throws IOException {
    Path part = Path.fromLocalFile(new File(directory, "part-0"));
    try (var stream = part.getFileSystem().createRecoverableWriter().open(part)) {
      var open = new OutputStreamBasedInProgressFileRecoverable(stream.persist(), part);
      assertTrue(ContinuedFiles.isBucketWithOpenFile(bucket(1_800_000_000_000L, open)));
    }
  }

  @Test
  void aBucketWhoseFilesAreClosedAndTheStateOfAnotherSinkPass() throws IOException {
    assertFalse(ContinuedFiles.isBucketWithOpenFile(bucket(Long.MAX_VALUE, null)));
    assertFalse(ContinuedFiles.isBucketWithOpenFile(new byte[40]));
    assertFalse(ContinuedFiles.isBucketWithOpenFile(new byte[0]));
  }

  @Test
  void filesThatWaitForCompactionPreventOnlyTheReturnToAContinuedCut() throws Exception {
    OperatorSubtaskState waiting =
        stateOf(coordinator(), List.of(new InputFile("", new Path("/.uncompacted-part-0"))));
    String message =
        assertThrows(JobDefinitionException.class, () -> check(true, waiting)).getMessage();
    assertTrue(message.contains("has compacted and deleted them"), message);
    check(false, waiting);
  }

  @Test
  void anIdleCompactionPasses() throws Exception {
    check(true, stateOf(coordinator(), List.of()));
    check(
        true,
        stateOf(new CompactOperator<>(FileSystem::getLocalFileSystem, null, null), List.of()));
  }

  private static CompactCoordinator coordinator() {
    return new CompactCoordinator(FileSystem::getLocalFileSystem, 1);
  }

  @SuppressWarnings("try") // The harness declares that it may throw anything when it is closed.
  private static <I, O> OperatorSubtaskState stateOf(
      OneInputStreamOperator<I, O> operator, List<I> input) throws Exception {
    try (var harness = new OneInputStreamOperatorTestHarness<>(operator)) {
      harness.open();
      for (I element : input) {
        harness.processElement(element, 0);
      }
      return harness.snapshot(1, 0);
    }
  }

  private void check(boolean continued, OperatorSubtaskState state) throws IOException {
    ContinuedFiles.refuse(continued, state, getClass().getClassLoader());
  }
}
