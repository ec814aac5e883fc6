package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.apache.hadoop.fs.Abortable;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FSDataOutputStreamBuilder;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options.CreateFileOptionKeys;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.s3a.AWSBadRequestException;
import org.apache.hadoop.fs.s3a.RemoteFileChangedException;

/**
 * An output stream that creates an S3 object only if no object of that name exists. Only one thread
 * at a time may use it.
 *
 * <p>If the response to a successful write is lost, the S3 client retries the write. The store
 * rejects that retry, saying either that the name is taken or that the multipart upload no longer
 * exists. A rejection therefore does not prove that the write failed, so this class reads the
 * object back after every rejection. If the object has the content that was written, the write
 * counts as successful, no matter which writer stored the object.
 */
final class ConditionalObject extends OutputStream implements Abortable, StreamCapabilities {

  private static final int BUFFER_BYTES = 1 << 18;

  private final FileSystem fileSystem;
  private final Path file;
  private final FSDataOutputStream out;
  private final Content written = new Content();
  private boolean closed;

  private ConditionalObject(FileSystem fileSystem, Path file, FSDataOutputStream out) {
    this.fileSystem = fileSystem;
    this.file = file;
    this.out = out;
  }

  /** Thrown when the store has rejected the write and no object exists. A retry may succeed. */
  static final class NotStoredException extends IOException {
    private static final long serialVersionUID = 1L;

    private NotStoredException(Path file, IOException refusal) {
      super("the store rejected the write of " + file + ": " + refusal.getMessage(), refusal);
    }
  }

  /** Identifies content by its length and two 32-bit checksums. A collision is very unlikely. */
  private static final class Content {
    private final Checksum one = new CRC32C();
    private final Checksum other = new CRC32();
    private long length;

    void add(byte[] bytes, int offset, int count) {
      one.update(bytes, offset, count);
      other.update(bytes, offset, count);
      length += count;
    }

    boolean sameBytes(Content that) {
      return length == that.length
          && one.getValue() == that.one.getValue()
          && other.getValue() == that.other.getValue();
    }
  }

  /** Starts writing an object. The object is invisible until the stream is closed. */
  static ConditionalObject begin(FileSystem fileSystem, Path file) throws IOException {
    FSDataOutputStreamBuilder<?, ?> builder = fileSystem.createFile(file);
    builder.recursive();
    builder.overwrite(false);
    builder.must(CreateFileOptionKeys.FS_OPTION_CREATE_CONDITIONAL_OVERWRITE, true);
    return new ConditionalObject(fileSystem, file, builder.build());
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
    written.add(bytes, offset, length);
  }

  /**
   * Stores the object atomically.
   *
   * @throws FileAlreadyExistsException if an object with the same name but different content
   *     already exists
   * @throws NotStoredException if the store rejected the write although the name is free
   */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try {
      out.close();
    } catch (RemoteFileChangedException | FileNotFoundException | AWSBadRequestException refusal) {
      if (!isThere(refusal)) {
        FileAlreadyExistsException taken = new FileAlreadyExistsException(file.toString());
        taken.initCause(refusal);
        throw taken;
      }
    }
  }

  private boolean isThere(IOException refusal) throws IOException {
    FileStatus status;
    try {
      status = fileSystem.getFileStatus(file);
    } catch (FileNotFoundException none) {
      throw new NotStoredException(file, refusal);
    }
    if (status.isDirectory() || status.getLen() != written.length) {
      return false;
    }
    Content found = new Content();
    try (InputStream in = fileSystem.open(file)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        found.add(buffer, 0, n);
      }
    }
    return found.sameBytes(written);
  }

  @Override
  public AbortableResult abort() {
    closed = true;
    return out.abort();
  }

  @Override
  public boolean hasCapability(String capability) {
    return out.hasCapability(capability);
  }
}
