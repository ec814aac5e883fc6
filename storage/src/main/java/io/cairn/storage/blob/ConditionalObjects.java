package io.cairn.storage.blob;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.hadoop.fs.BulkDelete;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.util.functional.FutureIO;

/**
 * Creates and publishes files in an S3-compatible object store. To <i>publish</i> a file is to give
 * it its final name atomically, unless that name is already taken.
 *
 * <p>Object stores cannot rename, so this class uses conditional writes ({@code If-None-Match}),
 * which succeed only if the name is free. An object appears atomically when its stream is closed. A
 * writer that dies leaves an invisible multipart upload behind. The bucket should have a lifecycle
 * rule that removes such uploads.
 *
 * <p>To publish an object, this process downloads it and writes it again under the new name.
 * Publishing therefore costs as much as a second upload. A server-side copy would be cheaper, but
 * few stores support conditional copies.
 */
final class ConditionalObjects implements FileWriting {

  private static final int BUFFER_BYTES = 1 << 20;

  /**
   * The maximum number of attempts to publish a file. S3 may reject all concurrent writers and ask
   * each of them to retry.
   */
  private static final int ATTEMPTS = 5;

  private final FileSystem fileSystem;

  /**
   * Whether a test has shown that the store rejects a conditional write to a name that is taken.
   */
  private volatile boolean proved;

  ConditionalObjects(FileSystem fileSystem) {
    this.fileSystem = fileSystem;
  }

  @Override
  public FSDataOutputStream create(Path file) throws IOException {
    // Fail early if the name is taken. The conditional write would detect that only after the whole
    // file has been written.
    if (isObject(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    return createUnique(file);
  }

  @Override
  public FSDataOutputStream createUnique(Path file) throws IOException {
    return new FSDataOutputStream(ConditionalObject.begin(fileSystem, file), null);
  }

  @Override
  public void publish(Path source, Path target) throws IOException {
    FileStatus status = fileSystem.getFileStatus(source);
    if (!proved) {
      prove(new Path(source.getParent(), "_condition-" + UUID.randomUUID()));
      proved = true;
    }
    for (int attempt = 1; !copied(status, target, attempt == ATTEMPTS); attempt++) {}
    // A crash before this line leaves both the source and the target. A repeated call then reports
    // that the target exists.
    deleteObject(source);
  }

  /** Deletes a file or an empty directory, and returns whether it existed. */
  boolean delete(Path path) throws IOException {
    if (!isObject(path)) {
      return fileSystem.delete(path, false);
    }
    deleteObject(path);
    return true;
  }

  /** Asks with one request. {@code exists} would also list the store, to look for a directory. */
  @SuppressWarnings("deprecation")
  private boolean isObject(Path path) throws IOException {
    return fileSystem.isFile(path);
  }

  /**
   * Deletes objects below a directory, up to a thousand with one request. Hadoop's ordinary
   * deletion also lists the parent directory, and writes a marker object if that directory has
   * become empty. S3 charges for both.
   */
  void deleteAll(Path directory, List<Path> objects) throws IOException {
    try (BulkDelete deletion = fileSystem.createBulkDelete(directory)) {
      for (int from = 0; from < objects.size(); from += deletion.pageSize()) {
        List<Path> page =
            objects.subList(from, Math.min(objects.size(), from + deletion.pageSize()));
        for (Map.Entry<Path, String> refused : deletion.bulkDelete(page)) {
          // The result has only the text of the refusal, whereas this call throws its exception.
          fileSystem.delete(refused.getKey(), false);
        }
      }
    }
  }

  private void deleteObject(Path object) throws IOException {
    deleteAll(object.getParent(), List.of(object));
  }

  /** Copies the source to the target. Returns false if the copy should be retried. */
  private boolean copied(FileStatus source, Path target, boolean last) throws IOException {
    // This check only avoids a useless copy. The conditional write is what guarantees safety.
    if (isObject(target)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    ConditionalObject out = ConditionalObject.begin(fileSystem, target);
    try (InputStream in =
        FutureIO.awaitFuture(
            fileSystem.openFile(source.getPath()).withFileStatus(source).build())) {
      long left = source.getLen();
      byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, Math.max(1, left))];
      for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
        out.write(buffer, 0, n);
        left -= n;
      }
      if (left != 0) {
        throw new EOFException(source.getPath() + " was read without its last " + left + " bytes");
      }
    } catch (IOException | RuntimeException e) {
      out.abort();
      throw e;
    }
    try {
      // COMMIT POINT: if the name is free, the store makes the whole object visible atomically.
      out.close();
      return true;
    } catch (ConditionalObject.NotStoredException e) {
      if (last) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Checks that the store enforces conditional writes. A cluster claims its directory in the store
   * by publishing a file there. If the store ignored the condition, two clusters could therefore
   * claim the same directory.
   */
  private void prove(Path probe) throws IOException {
    write(probe, 1);
    try {
      write(probe, 2);
    } catch (FileAlreadyExistsException refused) {
      return;
    } finally {
      fileSystem.delete(probe, false);
    }
    throw new BlobRefusedException(
        probe.getParent().toString(),
        new IOException(
            "this store ignores conditional writes (If-None-Match) and overwrites objects;"
                + " use a store that supports them"));
  }

  private void write(Path file, int value) throws IOException {
    try (ConditionalObject out = ConditionalObject.begin(fileSystem, file)) {
      out.write(value);
    }
  }
}
