package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import io.cairn.storage.state.KeyedStateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WritePressureTest {
  @TempDir Path directory;

  /** Each file of a state costs its reads, and each row of a large memtable its writes. */
  @Test
  void fewLargeRowsAreKeptInMemoryForLongerThanManySmallOnes() throws Exception {
    long large = mostInMemory(10_000, 6_000);
    long small = mostInMemory(20, 600_000);
    assertTrue(large > 24L << 20, large + " bytes of large rows");
    assertTrue(large < WritePressure.ROCKSDB_LIMIT_BYTES, large + " bytes of large rows");
    assertTrue(small < 12L << 20, small + " bytes of small rows");
  }

  /** The largest memtable that is written to while so many rows of so many bytes are written. */
  private long mostInMemory(int bytes, int rows) throws IOException {
    try (StateResources resources = StateResources.ofDefaultSizes();
        KeyedStateStore store =
            KeyedStateStore.open(
                directory.resolve("of-" + bytes), StateSettings.of(resources, 16, 0, 1))) {
      ValueState<byte[]> value = store.value("v", Serializers.bytes());
      long most = 0;
      for (int i = 0; i < rows; i++) {
        store.setCurrentKey(ByteBuffer.allocate(Integer.BYTES).putInt(i).array());
        value.put(new byte[bytes]);
        if (i % 100 == 0) {
          most = Math.max(most, resources.activeBytes());
        }
      }
      store.setCurrentKey(new byte[Integer.BYTES]);
      assertEquals(bytes, value.getOr(new byte[0]).length);
      return most;
    }
  }
}
