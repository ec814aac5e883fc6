package io.cairn.storage.blob;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens blob stores by URI, and builds their settings from a process's configuration. */
public final class BlobStores {

  private static final String NO_SYNC =
      "files written over WebHDFS cannot be made durable; write hdfs://";

  private static final Logger LOG = LoggerFactory.getLogger(BlobStores.class);

  /** Unsupported URI schemes that users commonly try, each with advice on what to use instead. */
  private static final Map<String, String> INSTEAD =
      Map.of("s3", "write s3a://", "s3n", "write s3a://", "webhdfs", NO_SYNC, "swebhdfs", NO_SYNC);

  /**
   * The setting that names the directory of {@code core-site.xml} and {@code hdfs-site.xml}. It
   * defaults to the environment variable {@code HADOOP_CONF_DIR}. Cairn reads this setting itself
   * and does not pass it to Hadoop.
   */
  public static final String HADOOP_CONF_DIR = "cairn.hadoop.conf.dir";

  /**
   * The setting that names the directory in which uploads are buffered. Without this setting,
   * uploads are buffered in the system's temporary directory. That is risky, because some machines
   * delete files from there while processes are still using them. Cairn reads this setting itself
   * and does not pass it to Hadoop.
   */
  static final String SCRATCH_DIR = "cairn.scratch.dir";

  /** The setting for the Kerberos principal. {@code _HOST} is replaced by the local host name. */
  static final String KERBEROS_PRINCIPAL = "cairn.kerberos.principal";

  /** The setting for the keytab file that holds the key of {@link #KERBEROS_PRINCIPAL}. */
  static final String KERBEROS_KEYTAB = "cairn.kerberos.keytab";

  /** Marks the settings of a store that {@link #openPrivate} opens. */
  static final String PRIVATE = "cairn.private";

  private static final String UPLOADS = "uploads";

  /** A process with only local stores need not load Hadoop's classes. */
  private static volatile boolean usesHadoop;

  private BlobStores() {}

  /**
   * Builds the settings for {@link #open} from a process's configuration.
   *
   * @param hadoop the properties in the configuration section {@code hadoop}
   * @param text returns the value of a configuration key, or an empty string if the key is missing
   * @param path works like {@code text}, but is used for keys whose value is a file or directory
   * @param dataDir the data directory of the process, in which uploads are buffered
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
   * Parses and checks the root URI of a store.
   *
   * @throws IllegalArgumentException if the text is not a usable root. The message is meant for
   *     users.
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
              + "': HDFS does not accept this host name; use a name with only letters, digits,"
              + " '-' and '.' (in Compose: a network alias), or the host's IP address");
    }
    return root;
  }

  private static IllegalArgumentException unusable(String text, @Nullable Exception cause) {
    return new IllegalArgumentException(
        "'" + text + "' should be like hdfs://host:8020/cairn, s3a://bucket/cairn or file:///path",
        cause);
  }

  /**
   * Deletes the files of buffered uploads that a killed process has left in the data directory. The
   * process that now owns the directory calls this before it opens a store.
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
   * Returns the problem with this process's Kerberos login, or an empty string if there is none. A
   * failed renewal is reported at once, even if the old ticket is still valid.
   */
  public static String loginTrouble() {
    return KerberosLogin.trouble();
  }

  /**
   * Returns why this process has had to repeat requests to an object store in the last seconds. A
   * call that has not returned yet is then probably waiting for that reason.
   */
  public static Optional<StoreTrouble> recentTrouble() {
    return RetriedRequests.recentTrouble();
  }

  /** Returns the troubles that the stores of this process are getting around. It does not block. */
  public static List<StoreWarning> warnings() {
    return usesHadoop ? HdfsWatch.warnings() : List.of();
  }

  /**
   * Works like {@link #open}, for a store that holds state. What is written to it is closed to
   * users outside the group, whatever the umask permits.
   */
  public static BlobStore openPrivate(URI root, Map<String, String> hadoopSettings)
      throws IOException {
    Map<String, String> settings = new LinkedHashMap<>(hadoopSettings);
    settings.put(PRIVATE, "true");
    return open(root, settings);
  }

  /**
   * Opens a store. A {@code file://} store uses the JDK's file API and syncs its files to disk.
   * Every other scheme uses Hadoop. The root directory does not have to exist.
   *
   * @param root an absolute URI, such as {@code hdfs://namenode:8020/cairn} or {@code
   *     file:///tmp/x}
   * @param hadoopSettings Hadoop properties that override the defaults of {@link HadoopBlobStore}
   * @throws IllegalArgumentException if the root is not an absolute URI with a path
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
      return new LocalBlobStore(Path.of(path), hadoopSettings.containsKey(PRIVATE));
    }
    LateBlobStore.Opening opening =
        () -> {
          BlobStore store = HadoopBlobStore.open(root, hadoopSettings);
          usesHadoop = true;
          return scheme.equals("s3a")
              ? new ExplainedBlobStore(store, new S3Troubles(store))
              : new ExplainedBlobStore(store, (failure, denied) -> Outages.explained(failure));
        };
    try {
      return opening.open();
    } catch (StoreNotReadyException e) {
      LOG.warn("{} cannot be used yet; every access will try again: {}", root, e.getMessage());
      return new LateBlobStore(opening);
    }
  }
}
