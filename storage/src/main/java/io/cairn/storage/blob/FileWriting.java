package io.cairn.storage.blob;

import java.io.IOException;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;

/**
 * The operations of {@link HadoopBlobStore} that depend on the kind of file system: creating a file
 * and giving it its final name. Implementations are thread-safe.
 */
interface FileWriting {

  /**
   * Creates a file, which is durable once its stream is closed.
   *
   * @throws IOException if the file exists or cannot be created. Some file systems report an
   *     existing file only when the stream is closed.
   */
  FSDataOutputStream create(Path file) throws IOException;

  /** Works like {@link #create}, without any request that only looks for the file. */
  default FSDataOutputStream createUnique(Path file) throws IOException {
    return create(file);
  }

  /**
   * Gives a file its final name, unless that name is taken. This works like {@link
   * BlobStore#publish}, but throws Hadoop's exception types.
   */
  void publish(Path source, Path target) throws IOException;
}
