package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.client.HdfsClientConfigKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HadoopSettingsTest {
  private static final String CHECKSUM = "dfs.bytes-per-checksum";
  @TempDir Path directory;

  private Configuration with(String siteKey, Map<String, String> own) throws IOException {
    Files.writeString(
        directory.resolve("hdfs-site.xml"),
        "<configuration><property><name>"
            + siteKey
            + "</name><value>1024</value></property></configuration>");
    Map<String, String> all = new HashMap<>(own);
    all.put(BlobStores.HADOOP_CONF_DIR, directory.toString());
    all.put(BlobStores.PRIVATE, "true");
    return HadoopSettings.of(all, HadoopBlobStore.DEFAULT_SETTINGS);
  }

  @Test
  void eachDefaultGivesWayToTheSiteAndTheSiteToTheProcess() throws IOException {
    Map<String, String> defaults = new HashMap<>(HadoopBlobStore.DEFAULT_SETTINGS);
    defaults.put(CHECKSUM, "16384");
    Configuration plain = with("unrelated", Map.of());
    for (String key : defaults.keySet()) {
      assertEquals(defaults.get(key), plain.get(key), key);
      assertEquals("1024", with(key, Map.of()).get(key), key);
      assertEquals("2048", with(key, Map.of(key, "2048")).get(key), key);
    }
  }

  @Test
  void theFormerNameOfAPropertyCountsToo() throws IOException {
    assertEquals("1024", with("dfs.socket.timeout", Map.of()).get("dfs.client.socket-timeout"));
  }

  @Test
  void filesForOtherProgramsHaveTheSitesChecksums() throws IOException {
    Map<String, String> site = Map.of(BlobStores.HADOOP_CONF_DIR, directory.toString());
    assertEquals(
        512, HadoopSettings.of(site, HadoopBlobStore.DEFAULT_SETTINGS).getInt(CHECKSUM, 512));
  }

  @Test
  void theChecksumsFitTheSitesBlocks() throws IOException {
    assertEquals(512, with("dfs.blocksize", Map.of()).getInt(CHECKSUM, 512));
  }

  @ParameterizedTest
  @CsvSource({
    "ConfiguredFailover, false, false",
    "ConfiguredFailover, true, true",
    "ObserverRead, false, true",
    "RouterObserverRead, false, true"
  })
  void aClientKnowsWhetherAnObserverMayAnswerIt(String provider, boolean ofRouter, boolean lags) {
    Configuration settings = new Configuration(false);
    settings.set(
        "dfs.client.failover.proxy.provider.ns",
        "org.apache.hadoop.hdfs.server.namenode.ha." + provider + "ProxyProvider");
    settings.setBoolean(HdfsClientConfigKeys.DFS_RBF_OBSERVER_READ_ENABLE, ofRouter);
    assertEquals(lags, NameNodeCalls.mayLag(settings, URI.create("hdfs://ns")));
  }
}
