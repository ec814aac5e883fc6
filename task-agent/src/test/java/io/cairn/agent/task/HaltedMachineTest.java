package io.cairn.agent.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.CheckpointView;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.agent.task.exchange.RecordEncoder;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A cut with which the job goes on elsewhere, while restored records are still to be read. */
class HaltedMachineTest {
  private static final int RECORDS = 10;
  private static final Serializer<Long> LONGS = Serializers.longs();
  private static final InFlightRecords.Origin ORIGIN =
      new InFlightRecords.Origin(0, "read", LONGS.schema());

  private final List<Long> read = new ArrayList<>();
  private final Queue<ChannelBuffer> come = new ArrayDeque<>();
  private final Lists state = new Lists();

  private final class Reader implements RecordCode<Long> {
    @Override
    public void record(Long number) {
      read.add(number);
    }

    @Override
    public void open() {}

    @Override
    public void endOfInput() {}

    @Override
    public void prepare(long checkpointId) {}

    @Override
    public void close() {}
  }

  private static final class Unseen implements TaskSnapshots {
    @Override
    public void reached(long checkpointId) {}

    @Override
    public void prepared() {}

    @Override
    public void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside) {}
  }

  private final class Arrivals implements InputChannel.Listener {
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

  private static InFlightRecords records() throws Exception {
    Queue<ChannelBuffer> sent = new ArrayDeque<>();
    ChainOutputs outputs = new ChainOutputs(new EndlessRoom(), 1);
    OutputPort port = outputs.open(new Listening(sent));
    RecordEncoder<Long> encoder = new RecordEncoder<>(LONGS);
    for (long number = 0; number < RECORDS; number++) {
      encoder.encode(number);
      port.record(encoder.bytes(), encoder.length());
    }
    outputs.flush();
    return new InFlightRecords(ORIGIN, sent.remove());
  }

  @Test
  void whatIsNotReadYetIsReadOnlyWhereTheJobGoesOn() throws Exception {
    Reader code = new Reader();
    Task stage =
        new Task(
            1,
            code,
            List.of(new TaskOutput<Long>(Optional.empty(), List.of(), List.of(), Map.of())),
            state,
            new Unseen());
    Backlog backlog = new Backlog();
    backlog.add(0, records(), LONGS, code, number -> true);
    InputChannel channel = new InputChannel(new ChannelKey(1, 1, 0, 0, 1), new Arrivals());
    ChainMachine machine =
        ChainMachine.ofInputs(
            List.of(stage),
            List.of(new ChainMachine.Input<>(channel, LONGS, code, ORIGIN)),
            aligning -> {},
            new Chain(() -> false, new TaskTimes(1, () -> 0)),
            new ChainMachine.Ends(backlog, new ChainOutputs(new EndlessRoom(), 1)));
    machine.open();
    machine.running();
    long rest = machine.step(0, 0, 3);
    assertEquals(0, rest);
    assertEquals(List.of(0L, 1L), read.subList(0, 2));
    int before = read.size();

    ChainOutputs sender = new ChainOutputs(new EndlessRoom(), 1);
    sender.open(OutputChannel.within(channel)).barrier(new Barrier(7, false));
    sender.flush();
    machine.arrived(0, come.remove());
    machine.obey(
        new Control(
            CheckpointView.NOTHING.next(6, List.of(7L)),
            List.of(new Barrier(7, false, true)),
            0,
            false,
            new TreeMap<>(Map.of(7L, 0L))),
        1);
    for (int now = 2; now < 10; now++) {
      machine.step(now, 0, 3);
    }
    assertEquals(before, read.size(), "records that are read again elsewhere");
    assertEquals(RECORDS - before, InFlightRecords.records(state, LONGS).size());
  }
}
