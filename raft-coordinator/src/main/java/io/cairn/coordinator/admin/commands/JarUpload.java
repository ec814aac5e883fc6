package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Writes a job's jar or a library to the blob store. The jar is written under a temporary name, and
 * is then renamed after the hash of its content. Equal jars are thus stored only once, and no jar
 * is ever seen half written. Any coordinator can write a jar, because the blob store is shared. The
 * methods block, and only one thread at a time may call them.
 *
 * <p>Jars are not stored in the job's directory. That directory is named after the job's id, which
 * is assigned only when the job is written to the Raft log. The jar must already be durable by
 * then. Several jobs may share a jar, so a jar is not deleted with its job.
 */
final class JarUpload {
  private static final int BUFFER_BYTES = 1 << 16;

  private final BlobStore blobs;
  private final String temporary = "jars/uploading/" + UUID.randomUUID();
  private final BlobOutput out;
  private final MessageDigest digest = sha256();
  private long total;

  private JarUpload(BlobStore blobs) throws IOException {
    this.blobs = blobs;
    this.out = blobs.create(temporary);
  }

  /** Begins an upload. The caller must end it with {@link #finish} or {@link #abort}. */
  static JarUpload begin(BlobStore blobs) throws IOException {
    return new JarUpload(blobs);
  }

  /** Stores a job's jar and returns the hash of its content. */
  static String put(BlobStore blobs, InputStream content) throws IOException {
    return put(blobs, content, JarReceiver.JOB_JAR);
  }

  /** Stores a jar under the path that {@code naming} chooses, and returns its hash. */
  static String put(BlobStore blobs, InputStream content, JarReceiver.Naming naming)
      throws IOException {
    JarUpload upload = begin(blobs);
    try {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int n = content.read(buffer); n >= 0; n = content.read(buffer)) {
        upload.write(buffer, n);
      }
      return upload.finish(naming);
    } finally {
      upload.abort();
    }
  }

  /** Appends bytes to the jar. */
  void write(byte[] bytes, int length) throws IOException {
    total += length;
    if (total > Limits.MAX_JAR_BYTES) {
      throw tooLarge();
    }
    digest.update(bytes, 0, length);
    out.write(bytes, 0, length);
  }

  static ProblemException tooLarge() {
    return ProblemException.of(
        413, "too-large", "a jar may have at most " + Limits.MAX_JAR_BYTES + " bytes");
  }

  /** Publishes the jar, and returns the hash under which it is stored. */
  String finish(JarReceiver.Naming naming) throws IOException {
    if (total == 0) {
      throw ProblemException.of(400, "malformed", "the body is empty; it should be a jar");
    }
    out.close();
    String sha256 = HexFormat.of().formatHex(digest.digest());
    String path;
    try {
      path = naming.pathOf(sha256);
    } catch (IOException | RuntimeException e) {
      blobs.delete(temporary);
      throw e;
    }
    // COMMIT POINT: from here on a job may name this jar.
    publish(path);
    return sha256;
  }

  /**
   * Gives the jar its name. A file of that name is replaced if it is damaged or cannot be read, so
   * uploading a jar again repairs the jobs that use it.
   */
  private void publish(String path) throws IOException {
    try {
      blobs.publishOnce(temporary, path);
    } catch (IOException e) {
      boolean unusable = e instanceof FileAlreadyExistsException || StoreTrouble.isDenial(e);
      if (!unusable || !canReplace(path, e)) {
        throw e;
      }
      blobs.delete(path);
      blobs.publishOnce(temporary, path);
    }
  }

  /** A denial may also concern the upload or the whole store. Then nothing must be deleted. */
  private boolean canReplace(String path, IOException failure) {
    return isReadable(temporary)
        && (failure instanceof FileAlreadyExistsException || !isReadable(path));
  }

  private boolean isReadable(String path) {
    try (BlobInput file = blobs.open(path)) {
      file.readFully(0, new byte[1], 0, 1);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Discards the upload. It does nothing after {@link #finish}. */
  void abort() {
    out.abort();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
