package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.BufferOverflowException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HadoopOutputTest {
  @TempDir Path directory;

  /**
   * Behaves like HDFS's stream if its pipeline breaks while a full packet is being queued. The real
   * DataNode of {@code CheckpointUnderFaultIT} dies at that moment only now and then.
   */
  private static final class FullPacket extends OutputStream {
    private boolean full;

    @Override
    public void write(int value) throws IOException {
      if (full) {
        throw new BufferOverflowException();
      }
      full = true;
      throw new IOException("the pipeline is broken");
    }

    @Override
    public void close() throws IOException {
      write(0);
    }
  }

  private HadoopOutput afterAFailedWrite(Path file) throws IOException {
    HadoopOutput output =
        new HadoopOutput(
            FileSystem.getLocal(new Configuration()),
            new org.apache.hadoop.fs.Path(Files.createFile(file).toUri()),
            new FSDataOutputStream(new FullPacket(), null),
            null);
    assertThrows(IOException.class, () -> output.write(1));
    return output;
  }

  @Test
  void abortingABrokenStreamDeletesItsFileAndThrowsNothing() throws IOException {
    Path file = directory.resolve("segment");

    afterAFailedWrite(file).abort();

    assertFalse(Files.exists(file));
  }

  @Test
  void furtherCallsFailWithAnExceptionThatCallersRetry() throws IOException {
    HadoopOutput output = afterAFailedWrite(directory.resolve("segment"));

    assertThrows(IOException.class, () -> output.write(2));
    assertThrows(IOException.class, output::close);
  }
}
