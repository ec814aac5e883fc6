package io.cairn.storage.blob;

import java.io.IOException;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.hdfs.client.HdfsDataOutputStream;

/** Writes one file through Hadoop. Only one thread at a time may use it. */
final class HadoopOutput extends BlobOutput {
  private final FileSystem fileSystem;
  private final Path file;
  private final FSDataOutputStream out;
  private boolean closed;

  HadoopOutput(FileSystem fileSystem, Path file, FSDataOutputStream out) {
    this.fileSystem = fileSystem;
    this.file = file;
    this.out = out;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private IOException failed(IOException failure) {
    BlobRefusedException full = HdfsSpace.refusal(fileSystem, file, failure);
    return full == null
        ? HadoopFailures.translated(failure, file.toString(), file.toString())
        : full;
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      try {
        // Neither HDFS nor S3 needs an hsync. HDFS files are created with the flag SYNC_BLOCK,
        // which syncs every block. An S3 object is durable once it is closed.
        if (!(out instanceof HdfsDataOutputStream) && out.hasCapability(StreamCapabilities.HSYNC)) {
          out.hsync();
        }
      } catch (IOException e) {
        closeAfter(e);
        throw failed(e);
      }
      try {
        out.close();
      } catch (IOException e) {
        throw failed(e);
      }
    }
  }

  /**
   * Closes the stream after a failure. Try-with-resources would not work here. Closing a broken
   * stream throws the same exception object as the original failure, and an exception cannot be
   * added to itself as a suppressed exception.
   */
  private void closeAfter(IOException failure) {
    try {
      out.close();
    } catch (IOException e) {
      if (e != failure) {
        failure.addSuppressed(e);
      }
    }
  }

  @Override
  public void abort() {
    if (closed) {
      return;
    }
    closed = true;
    if (out.hasCapability(StreamCapabilities.ABORTABLE_STREAM)) {
      out.abort(); // Abort instead of closing, because closing would store the incomplete object.
      return;
    }
    try {
      // Delete the file first, so that closing the stream does not wait for HDFS to complete the
      // file's blocks.
      fileSystem.delete(file, false);
    } catch (IOException e) {
      FailedCleanups.log("remove", file.toString(), e);
    }
    try {
      out.close();
    } catch (IOException e) {
      // This is expected, because the file is gone. Closing only frees the client's resources.
      return;
    }
  }
}
