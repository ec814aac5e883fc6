package io.cairn.agent.task.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.ChannelLimits;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.EndlessRoom;
import io.cairn.agent.task.Listening;
import io.cairn.agent.task.time.WatermarkValues;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutputPortTest {
  private static final long LATER = ChannelLimits.FLUSH_AFTER.toNanos();

  private final Queue<ChannelBuffer> sent = new ArrayDeque<>();
  private final Listening channel = new Listening(sent);
  private final EndlessRoom room = new EndlessRoom();
  private final ChainOutputs outputs = new ChainOutputs(room, 1);
  private final OutputPort port = outputs.open(channel);

  private void record(int bytes) throws Exception {
    port.record(new byte[bytes], bytes);
  }

  @Test
  void withoutCreditNothingWaitsInTheMiddleOfARecord() throws Exception {
    channel.credits = 0;
    for (int i = 0; i < 5; i++) {
      record(ChannelLimits.BUFFER_BYTES);
    }
    assertTrue(outputs.isBlocked());
    assertTrue(room.bytes > 4 * ChannelLimits.BUFFER_BYTES);
    channel.credits = 3;
    outputs.credited(0, 0);
    assertEquals(3, sent.size());
    assertTrue(outputs.isBlocked());
    channel.credits = 3;
    outputs.credited(0, 0);
    assertFalse(outputs.isBlocked());
    assertEquals(0, room.bytes);
  }

  @Test
  void aBurstAfterAPauseTravelsInLargeBuffers() throws Exception {
    outputs.now(TimeUnit.SECONDS.toNanos(10));
    channel.credits = 0;
    for (int i = 0; i < 50_000; i++) {
      record(100);
    }
    channel.credits = Integer.MAX_VALUE;
    outputs.credited(0, outputs.now());
    outputs.flush();
    assertTrue(sent.size() < 300, sent.size() + " buffers");
    assertTrue(sent.stream().allMatch(one -> one.length() <= ChannelLimits.BUFFER_BYTES));

    sent.clear();
    record(100);
    record(100);
    assertEquals(1, sent.size(), "after the burst, the measured rate counts again");
  }

  private String sentAfter(long watermark, long idleAsOf) throws Exception {
    channel.credits = 1;
    outputs.time(watermark, idleAsOf, 0);
    outputs.flushIfDue(TimeUnit.SECONDS.toNanos(1));
    ChannelBuffer buffer = sent.remove();
    return HexFormat.of().formatHex(buffer.bytes(), 0, buffer.length());
  }

  @Test
  void idlenessFollowsTheWatermarkAndTheNextWatermarkEndsIt() throws Exception {
    assertEquals("00000000000000000502" + "00000000000000010004", sentAfter(5, 256));
    assertEquals("00000000000000020004", sentAfter(5, 512));
    assertEquals("00000000000000000502", sentAfter(5, WatermarkValues.ACTIVE));
    assertEquals("00800000000000000102", sentAfter(5, WatermarkValues.UNTIL_FURTHER_NOTICE));
  }

  @Test
  void aBarrierGoesBehindWhatWaits() throws Exception {
    channel.credits = 0;
    record(ChannelLimits.BUFFER_BYTES);
    port.barrier(new Barrier(7, false));
    record(1);
    outputs.flush();
    channel.credits = 9;
    outputs.credited(0, 0);
    ElementReader reader = new ElementReader();
    reader.start(sent.remove());
    assertEquals(ElementReader.Kind.RECORD, reader.next());
    reader.start(sent.remove());
    assertEquals(ElementReader.Kind.BARRIER, reader.next());
    assertEquals(7, reader.barrier().checkpointId());
    assertEquals(ElementReader.Kind.RECORD, reader.next());
  }

  /** Whatever the order of records, credits and time: all arrives, without a record more. */
  @Test
  void nothingStaysBehind() throws Exception {
    for (long seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Receiver receiver = new Receiver();
      ChainOutputs all = new ChainOutputs(new EndlessRoom(), 1);
      OutputPort to = all.open(receiver.output);
      boolean[] credit = {false};
      receiver.output.onCredit(() -> credit[0] = true);
      int records = 0;
      long now = 0;
      for (int step = 0; step < 200; step++) {
        switch (random.nextInt(4)) {
          case 0 -> receiver.read();
          case 1 -> all.flushIfDue(now += random.nextLong(LATER));
          default -> {
            for (int i = random.nextInt(3); i >= 0 && !all.isBlocked(); i--, records++) {
              to.record(new byte[9_000], random.nextInt(9_000));
            }
          }
        }
        if (credit[0]) {
          credit[0] = false;
          all.credited(0, 0);
        }
      }
      for (int last = 0; last < 30; last++) {
        all.flushIfDue(now += LATER);
        receiver.read();
        if (credit[0]) {
          credit[0] = false;
          all.credited(0, 0);
        }
      }
      assertEquals(records, receiver.records, "seed " + seed);
    }
  }

  /**
   * So that a barrier comes soon, whatever the receiver's speed; and a fast one gets large ones.
   */
  @Test
  void whatIsUnderWayFollowsTheSpeedOfTheReceiver() throws Exception {
    for (int bytesPerMilli : new int[] {20, 200, 2_000}) {
      Receiver receiver = new Receiver();
      ChainOutputs all = new ChainOutputs(new EndlessRoom(), 1);
      OutputPort to = all.open(receiver.output);
      boolean[] credit = {false};
      receiver.output.onCredit(() -> credit[0] = true);
      long read = 0;
      for (long milli = 1; milli <= 60_000; milli++) {
        all.now(TimeUnit.MILLISECONDS.toNanos(milli));
        while (!all.isBlocked()) {
          to.record(new byte[30], 30);
        }
        read += bytesPerMilli;
        for (ChannelBuffer next = receiver.come.peek();
            next != null && next.length() <= read;
            next = receiver.come.peek()) {
          read -= next.length();
          receiver.read();
        }
        if (credit[0]) {
          credit[0] = false;
          all.credited(0, all.now());
        }
      }
      int underWay = receiver.come.stream().mapToInt(ChannelBuffer::length).sum();
      long millis = underWay / bytesPerMilli;
      assertTrue(millis <= 500, bytesPerMilli + " bytes/ms: " + millis + " ms under way");
      assertTrue(millis >= 30, bytesPerMilli + " bytes/ms: " + millis + " ms under way");
    }
  }

  /** Else each checkpoint would put more records before a receiver that is slow already. */
  @Test
  void creditForABarrierIsNotForTheRecordsBehindIt() throws Exception {
    Receiver receiver = new Receiver();
    ChainOutputs all = new ChainOutputs(new EndlessRoom(), 1);
    OutputPort to = all.open(receiver.output);
    boolean[] credit = {false};
    receiver.output.onCredit(() -> credit[0] = true);
    int emitted = 0;
    int first = 0;
    for (int checkpoint = 1; checkpoint <= 20; checkpoint++) {
      for (; !all.isBlocked(); emitted++) {
        to.record(new byte[30], 30);
      }
      to.barrier(new Barrier(checkpoint, false));
      all.flush();
      for (int i = 0; i < 100 && !receiver.hasBarrier(checkpoint); i++) {
        receiver.input.hurry();
        if (credit[0]) {
          credit[0] = false;
          all.credited(0, 0);
        }
      }
      assertTrue(receiver.hasBarrier(checkpoint));
      first = checkpoint == 2 ? emitted : first;
    }
    assertEquals(first, emitted);
  }

  /** A sender learns of a checkpoint late if its agent is still looking for the new leader. */
  @Test
  void aSenderWhoseBarrierIsLateDoesNotFloodItsReceiver() throws Exception {
    Receiver receiver = new Receiver();
    ChainOutputs all = new ChainOutputs(new EndlessRoom(), 1);
    OutputPort to = all.open(receiver.output);
    boolean[] credit = {false};
    receiver.output.onCredit(() -> credit[0] = true);
    for (int step = 0; step < 1_000; step++) {
      while (!all.isBlocked()) {
        to.record(new byte[30], 30);
      }
      if (step == 900) {
        to.barrier(new Barrier(1, false));
        all.flush();
      }
      if (!receiver.hasBarrier(1)) {
        receiver.input.hurry();
      }
      if (credit[0]) {
        credit[0] = false;
        all.credited(0, 0);
      }
    }
    assertTrue(receiver.hasBarrier(1));
    int buffers = receiver.come.size();
    assertTrue(buffers <= 2 * ChannelLimits.BUFFERS_PER_CHANNEL, buffers + " buffers");

    receiver.come.forEach(buffer -> receiver.input.release());
    assertTrue(credit[0], "the sender is woken when the receiver has caught up");
    all.credited(0, 0);
    assertFalse(all.isBlocked());
  }

  /** The shipped channel within a process, with its credits. */
  private static final class Receiver implements InputChannel.Listener {
    private final InputChannel input = new InputChannel(new ChannelKey(1, 1, 0, 0, 1), this);
    private final OutputChannel output;
    private final Queue<ChannelBuffer> come = new ArrayDeque<>();
    private int records;

    Receiver() throws ChannelException {
      output = OutputChannel.within(input);
    }

    boolean hasBarrier(long checkpointId) throws IOException {
      ElementReader reader = new ElementReader();
      for (ChannelBuffer buffer : come) {
        reader.start(buffer);
        while (reader.hasNext()) {
          if (reader.next() == ElementReader.Kind.RECORD) {
            reader.skipRecord();
          } else if (reader.barrier().checkpointId() == checkpointId) {
            return true;
          }
        }
      }
      return false;
    }

    void read() throws IOException {
      ChannelBuffer buffer = come.poll();
      if (buffer != null) {
        ElementReader reader = new ElementReader();
        reader.start(buffer);
        while (reader.hasNext()) {
          assertEquals(ElementReader.Kind.RECORD, reader.next());
          assertEquals(reader.recordBytes(), reader.input().skipBytes(reader.recordBytes()));
          reader.endRecord();
          records++;
        }
        input.release();
      }
    }

    @Override
    public void connected(InputChannel channel) {}

    @Override
    public void available(InputChannel channel, ChannelBuffer buffer) {
      come.add(buffer);
    }

    @Override
    public void failed(InputChannel channel, String reason) {
      throw new AssertionError(reason);
    }
  }
}
