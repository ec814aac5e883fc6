package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory of HDFS that another program writes to, also behind a mount table. */
@ExtendWith(MiniHdfs.Shared.class)
@Tag("slow")
class ForeignListingIT {

  @ParameterizedTest
  @ValueSource(strings = {"hdfs", "viewfs"})
  void anOpenFileIsListedAsOpenWithItsVisibleLength(String scheme, MiniHdfs hdfs)
      throws IOException {
    URI directory = hdfs.uri("/foreign/" + scheme);
    URI root = scheme.equals("hdfs") ? directory : URI.create("viewfs://table/mount/viewfs");
    Map<String, String> mounts =
        Map.of("fs.viewfs.mounttable.table.link./mount", hdfs.uri("/foreign").toString());
    try (BlobStore store = BlobStores.open(root, mounts);
        FileSystem program = FileSystem.newInstance(directory, new Configuration())) {
      assertThrows(NoSuchFileException.class, () -> store.listForeign(""));
      assertEquals(List.of(), store.list(""));
      try (FSDataOutputStream out = program.create(new Path(directory + "/orders"))) {
        for (int length = 0; length < 30; length += 10) {
          ForeignFile file = store.listForeign("").get(0);
          assertTrue(file.open());
          assertEquals(length, file.length());
          out.write(new byte[10]);
          out.hflush();
        }
      }
      ForeignFile closed = store.listForeign("").get(0);
      assertFalse(closed.open());
      assertEquals(30, closed.length());
    }
  }
}
