package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.cluster.Cluster;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobStoreAddressTest {
  @ParameterizedTest
  @CsvSource({
    "hdfs://nn:8020/cairn, hdfs://nn:8020/cairn",
    "file:///srv/cairn, file:///srv/cairn",
    "abfs://box@account.example/cairn, abfs://box@account.example/cairn",
    "s3a://key:secret@bucket/cairn, ''"
  })
  void clientsSeeTheRootUnlessItHoldsAPassword(URI root, String shown) {
    Cluster cluster = new Cluster(null, null, null, 1, null, "");

    assertEquals(shown, cluster.withBlobStore(root).blobStore());
  }
}
