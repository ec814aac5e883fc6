package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.junit.jupiter.api.Test;

/** Tests the stored format of a batch's header. */
final class InFlightHeaderTest {
  @Test
  void theFirstFormatIsStillReadAndALaterOneIsRefused() throws IOException {
    byte[] stored;
    try (InputStream in = getClass().getResourceAsStream("/golden/in-flight-1.bin")) {
      stored = in.readAllBytes();
    }
    var header =
        new InFlightHeader(
            2, 3, new OperatorID(0, 0), 1, 4, "RebalancePartitioner", new byte[] {9}, 77);
    assertArrayEquals(header.encode(), InFlightHeader.decode(stored).encode());
    stored[3]++;
    assertTrue(
        assertThrows(IOException.class, () -> InFlightHeader.decode(stored))
            .getMessage()
            .contains("have format 2"));
  }
}
