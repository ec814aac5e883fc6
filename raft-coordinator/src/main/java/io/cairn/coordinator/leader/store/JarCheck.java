package io.cairn.coordinator.leader.store;

import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Verifies a job's jar or a library against the SHA-256 with which its name begins. No checkpoint
 * can be restored without these files, and they are usually the oldest ones in the blob store.
 */
final class JarCheck {
  private JarCheck() {}

  /** Returns the paths of a job's jar and of its libraries. */
  static List<String> pathsOf(JobSpec spec) {
    List<String> paths = new ArrayList<>(List.of("jars/" + spec.jarSha256() + ".jar"));
    spec.libraries().forEach(library -> paths.add(library.path()));
    return paths;
  }

  static boolean isJar(String path) {
    return path.endsWith(".jar");
  }

  /** Reads the last byte, and returns false if there is none. */
  static boolean hasEnd(BlobInput file) throws IOException {
    if (file.length() == 0) {
      return false;
    }
    file.readFully(file.length() - 1, new byte[1], 0, 1);
    return true;
  }

  /** Reads the whole file, and returns whether it is intact. */
  static boolean isSound(String path, BlobInput file) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
    try (InputStream in = new DigestInputStream(file.stream(0), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return path.startsWith(HexFormat.of().formatHex(digest.digest()), path.lastIndexOf('/') + 1);
  }
}
