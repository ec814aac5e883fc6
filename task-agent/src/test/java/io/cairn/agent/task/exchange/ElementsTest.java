package io.cairn.agent.task.exchange;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.EndlessRoom;
import io.cairn.agent.task.Listening;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ElementsTest {
  private final Queue<ChannelBuffer> sent = new ArrayDeque<>();
  private final ChainOutputs outputs = new ChainOutputs(new EndlessRoom(), 1);
  private final OutputPort writer = outputs.open(new Listening(sent));

  @Test
  void whatIsWrittenIsReadInOrder() throws Exception {
    Random random = new Random(11);
    List<Object> written = new ArrayList<>();
    for (int i = 1; i <= 3_000; i++) {
      if (random.nextInt(50) == 0) {
        Barrier barrier = new Barrier(i, random.nextBoolean());
        written.add(barrier);
        writer.barrier(barrier);
      } else {
        byte[] record = new byte[random.nextInt(100) == 0 ? 100_000 : random.nextInt(200)];
        random.nextBytes(record);
        written.add(record);
        writer.record(record, record.length);
      }
      if (random.nextInt(200) == 0) {
        outputs.flush();
      }
    }
    outputs.flush();
    ElementReader reader = new ElementReader();
    reader.start(new ChannelBuffer(new byte[0], 0));
    for (Object element : written) {
      while (!reader.hasNext()) {
        reader.start(sent.remove());
      }
      if (reader.next() == ElementReader.Kind.BARRIER) {
        assertEquals(element, reader.barrier());
      } else {
        byte[] record = new byte[((byte[]) element).length];
        reader.input().readFully(record);
        reader.endRecord();
        assertArrayEquals((byte[]) element, record);
      }
    }
    assertFalse(reader.hasNext());
    assertTrue(sent.isEmpty());
  }

  @Test
  void aRecordBeyondABufferComesInPieces() throws Exception {
    byte[] record = new byte[3 * ChannelLimits.MAX_BUFFER_BYTES + 7];
    new Random(4).nextBytes(record);
    writer.record(record, record.length);
    outputs.flush();
    PiecedRecord pieces = null;
    ElementReader reader = new ElementReader();
    for (ChannelBuffer buffer : sent) {
      assertFalse(ChainMachine.isBarrier(buffer));
      reader.start(buffer);
      assertEquals(ElementReader.Kind.PIECE, reader.next());
      assertFalse(pieces != null && pieces.isWhole());
      pieces = reader.piece(pieces);
      assertFalse(reader.hasNext());
    }
    assertTrue(pieces != null && pieces.isWhole());
    byte[] read = new byte[record.length];
    pieces.input().readFully(read);
    assertArrayEquals(record, read);
  }

  @Test
  void damagedBuffersAreAnErrorAndNothingElse() {
    Random random = new Random(3);
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(40)];
      random.nextBytes(bytes);
      ElementReader reader = new ElementReader();
      reader.start(new ChannelBuffer(bytes, bytes.length));
      try {
        while (reader.hasNext()) {
          if (reader.next() == ElementReader.Kind.BARRIER) {
            reader.barrier();
          } else {
            int skipped = reader.input().skipBytes(64);
            assertTrue(skipped >= 0);
            reader.endRecord();
          }
        }
      } catch (IOException | IllegalArgumentException e) {
        assertFalse(String.valueOf(e.getMessage()).isEmpty());
      }
    }
  }
}
