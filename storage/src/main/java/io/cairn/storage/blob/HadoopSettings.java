package io.cairn.storage.blob;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Builds the Hadoop configuration of a blob store. It combines these sources, from highest to
 * lowest priority:
 *
 * <ol>
 *   <li>the Hadoop properties in Cairn's configuration
 *   <li>the files in the Hadoop configuration directory
 *   <li>Cairn's defaults
 *   <li>Hadoop's defaults
 * </ol>
 */
final class HadoopSettings {

  private static final List<String> FILES = List.of("core-site.xml", "hdfs-site.xml");

  private static final String S3_BUFFERS = "fs.s3a.buffer.dir";

  /**
   * The number of bytes that each HDFS checksum covers. With Hadoop's default of 512, checksums
   * take half the processor time of a transfer. The drawback of this larger size is that a read may
   * transfer more than it needs, because HDFS has to start it at a multiple of the size.
   */
  private static final int CHECKSUM_BYTES = 16 << 10;

  private HadoopSettings() {}

  static Configuration of(Map<String, String> settings, Map<String, String> defaults)
      throws IOException {
    HdfsConfiguration.init(); // A site may use the former names of properties.
    Map<String, String> named = new LinkedHashMap<>(settings);
    String directory = named.remove(BlobStores.HADOOP_CONF_DIR);
    String scratch = named.remove(BlobStores.SCRATCH_DIR);
    Configuration site = site(directory == null ? System.getenv("HADOOP_CONF_DIR") : directory);
    Configuration all = new Configuration();
    site.forEach(property -> all.set(property.getKey(), property.getValue()));
    Configuration given = new Configuration(site);
    named.forEach(given::set);
    Map<String, String> fallbacks = new LinkedHashMap<>(defaults);
    fallbacks.putAll(S3CredentialSources.defaults(given, System.getenv()));
    named.forEach(all::set);
    // HDFS requires its block size to be a multiple of the bytes per checksum.
    // Files for other programs keep the site's size, because a plain distcp refuses any other.
    if (named.containsKey(BlobStores.PRIVATE)
        && all.getLongBytes("dfs.blocksize", CHECKSUM_BYTES) % CHECKSUM_BYTES == 0) {
      fallbacks.put("dfs.bytes-per-checksum", Integer.toString(CHECKSUM_BYTES));
    }
    if (scratch != null) {
      fallbacks.put(S3_BUFFERS, scratch);
    }
    fallbacks.forEach(
        (key, value) -> {
          if (given.get(key) == null) {
            all.set(key, value);
          }
        });
    return all;
  }

  /** Reads the files of the Hadoop configuration directory, without Hadoop's defaults. */
  private static Configuration site(@Nullable String directory) throws IOException {
    Configuration site = new Configuration(false);
    if (directory == null || directory.isBlank()) {
      return site;
    }
    if (!Files.isDirectory(Path.of(directory))) {
      throw new IOException("the Hadoop configuration directory " + directory + " does not exist");
    }
    for (String name : FILES) {
      Path file = Path.of(directory, name);
      if (Files.exists(file)) {
        site.addResource(new org.apache.hadoop.fs.Path(file.toUri()));
      }
    }
    return site;
  }
}
