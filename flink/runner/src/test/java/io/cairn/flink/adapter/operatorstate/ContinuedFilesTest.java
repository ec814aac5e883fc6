package io.cairn.flink.adapter.operatorstate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.connector.file.sink.writer.FileWriterBucketState;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.io.SimpleVersionedSerialization;
import org.apache.flink.streaming.api.functions.sink.filesystem.InProgressFileWriter.InProgressFileRecoverable;
import org.apache.flink.streaming.api.functions.sink.filesystem.OutputStreamBasedPartFileWriter.OutputStreamBasedInProgressFileRecoverable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the states of buckets as Flink's own serializer writes them. */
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
}
