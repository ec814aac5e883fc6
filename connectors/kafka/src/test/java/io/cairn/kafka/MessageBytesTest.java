package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageBytesTest {
  /** As the first version wrote it: checkpoints hold it. */
  private static final String GOLDEN =
      "0002"
          + "6f74"
          + "00000003"
          + "0000000000000007"
          + "00000001"
          + "6b"
          + "ffffffff"
          + "0001"
          + "0001"
          + "68"
          + "00000002"
          + "0102";

  @Test
  void theFormStays() throws Exception {
    Message message =
        new Message(
            "ot", 3, 0, 7, "k".getBytes(UTF_8), null, List.of(Map.entry("h", new byte[] {1, 2})));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new MessageBytes().write(message, new DataOutputStream(bytes));
    assertEquals(GOLDEN, HexFormat.of().formatHex(bytes.toByteArray()));

    Message read =
        new MessageBytes().read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
    assertEquals("ot", read.topic());
    assertEquals(3, read.partition());
    assertEquals(7, read.millis());
    assertEquals("k", read.keyText());
    assertNull(read.value());
    assertArrayEquals(new byte[] {1, 2}, read.headers().get(0).getValue());
  }
}
