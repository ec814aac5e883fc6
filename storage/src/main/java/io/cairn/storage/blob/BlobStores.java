package io.cairn.storage.blob;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the blob store that a URI names. */
public final class BlobStores {

  private static final String NO_SYNC =
      "what is written over HTTP cannot be made durable; write hdfs://";

  private static final Logger LOG = LoggerFactory.getLogger(BlobStores.class);

  /** Schemes that people try, and what serves them. */
  private static final Map<String, String> INSTEAD =
      Map.of("s3", "write s3a://", "s3n", "write s3a://", "webhdfs", NO_SYNC, "swebhdfs", NO_SYNC);

  /**
   * Not a property of Hadoop: names the directory of {@code core-site.xml} and {@code
   * hdfs-site.xml}. Without it the environment's {@code HADOOP_CONF_DIR} counts.
   */
  public static final String HADOOP_CONF_DIR = "cairn.hadoop.conf.dir";

  /**
   * Not a property of Hadoop either: names a directory for what waits to be uploaded. Without it
   * the temporary directory counts, which some machines clean while processes run.
   */
  static final String SCRATCH_DIR = "cairn.scratch.dir";

  /** Who the process is for Kerberos; {@code _HOST} in it stands for this machine's name. */
  static final String KERBEROS_PRINCIPAL = "cairn.kerberos.principal";

  /** The file with the key of {@link #KERBEROS_PRINCIPAL}. */
  static final String KERBEROS_KEYTAB = "cairn.kerberos.keytab";

  private static final String UPLOADS = "uploads";

  private BlobStores() {}

  /**
   * The same as {@link #settings(Map, UnaryOperator, UnaryOperator, Path)}, with the names of files
   * taken as {@code text} gives them. Code that was compiled against 0.2.0 may call this.
   */
  public static Map<String, String> settings(
      Map<String, String> hadoop, UnaryOperator<String> text, Path dataDir) {
    return settings(hadoop, text, text, dataDir);
  }

  /**
   * What a process's configuration says of its stores, for {@link #open}.
   *
   * @param hadoop the properties below {@code hadoop}
   * @param text gives the text of a key of the configuration, empty when it is missing
   * @param path the same of a key that names a file or directory
   * @param dataDir a directory of the process
   */
  public static Map<String, String> settings(
      Map<String, String> hadoop,
      UnaryOperator<String> text,
      UnaryOperator<String> path,
      Path dataDir) {
    Map<String, String> settings = new LinkedHashMap<>(hadoop);
    settings.put(SCRATCH_DIR, dataDir.resolve(UPLOADS).toString());
    Map<String, String> named =
        Map.of(
            HADOOP_CONF_DIR, path.apply("hadoopConfDir"),
            KERBEROS_PRINCIPAL, text.apply("kerberosPrincipal"),
            KERBEROS_KEYTAB, path.apply("kerberosKeytab"));
    named.forEach(
        (setting, value) -> {
          if (!value.isEmpty()) {
            settings.put(setting, value);
          }
        });
    return settings;
  }

  /**
   * Reads a root as a person writes it.
   *
   * @throws IllegalArgumentException in words for a person, when no store can be there
   */
  public static URI root(String text) {
    URI root;
    try {
      root = new URI(text);
    } catch (URISyntaxException e) {
      throw unusable(text, e);
    }
    if (root.getScheme() == null || root.getPath() == null || !root.getPath().startsWith("/")) {
      throw unusable(text, null);
    }
    String instead = INSTEAD.get(root.getScheme());
    if (instead != null) {
      throw new IllegalArgumentException("'" + text + "': " + instead);
    }
    if (root.getScheme().equals("hdfs") && root.getAuthority() != null && root.getHost() == null) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "': HDFS takes no host of this name; call it by one of letters, digits, '-' and '.'"
              + " only (in Compose: a network alias), or by its IP address");
    }
    return root;
  }

  private static IllegalArgumentException unusable(String text, @Nullable Exception cause) {
    return new IllegalArgumentException(
        "'" + text + "' should be like hdfs://host:8020/cairn, s3a://bucket/cairn or file:///path",
        cause);
  }

  /**
   * Deletes what a process that was killed in the middle of uploads has left in its directory; for
   * whoever owns that now, before a store is opened.
   */
  public static void clearUploads(Path dataDir) throws IOException {
    try (DirectoryStream<Path> left = Files.newDirectoryStream(dataDir.resolve(UPLOADS))) {
      for (Path file : left) {
        Files.deleteIfExists(file);
      }
    } catch (NoSuchFileException none) {
      return;
    }
  }

  /**
   * What a person must know of this process's login at stores; empty when all is well. A login that
   * cannot be renewed is told while the old one still counts.
   */
  public static String loginTrouble() {
    return KerberosLogin.trouble();
  }

  /**
   * Opens a store. {@code file://} is written by the JDK with real fsyncs; every other scheme goes
   * through Hadoop. The root need not exist.
   *
   * @param root an absolute URI, such as {@code hdfs://namenode:8020/cairn} or {@code
   *     file:///tmp/x}
   * @param hadoopSettings Hadoop properties that override {@link HadoopBlobStore}'s defaults
   * @throws IllegalArgumentException if the root is no absolute URI with a path
   * @throws IOException if the file system cannot be reached
   */
  public static BlobStore open(URI root, Map<String, String> hadoopSettings) throws IOException {
    String scheme = root.getScheme();
    String path = root.getPath();
    if (scheme == null || path == null || !path.startsWith("/")) {
      throw new IllegalArgumentException(
          "blob store root \""
              + root
              + "\" is not absolute; write hdfs://host:8020/path or"
              + " file:///path");
    }
    if (scheme.equals("file")) {
      return new LocalBlobStore(Path.of(path));
    }
    LateBlobStore.Opening opening = () -> HadoopBlobStore.open(root, hadoopSettings);
    try {
      return opening.open();
    } catch (StoreNotReadyException e) {
      LOG.warn("{} cannot be used yet, which each use tries again: {}", root, e.getMessage());
      return new LateBlobStore(opening);
    }
  }
}
