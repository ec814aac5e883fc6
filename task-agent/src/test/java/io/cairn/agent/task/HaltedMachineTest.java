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
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cut with which the job goes on elsewhere, while restored records are still to be read. */
class HaltedMachineTest {
  private static final int RECORDS = 10;
  private static final Serializer<Long> LONGS = Serializers.longs();
  private static final InFlightRecords.Origin ORIGIN =
      new InFlightRecords.Origin(0, "read", LONGS.schema());
  private static final Barrier CUT = new Barrier(7, false, true);
  private static final Barrier STOP = new Barrier(8, false, true, true);

  private final List<Long> snapshots = new ArrayList<>();
  private final List<Long> read = new ArrayList<>();
  private final Queue<ChannelBuffer> come = new ArrayDeque<>();
  private final Lists state = new Lists();
  private final InputChannel channel =
      new InputChannel(new ChannelKey(1, 1, 0, 0, 1), new Arrivals());
  private final ChainOutputs sender = new ChainOutputs(new EndlessRoom(), 1);
  private ChainMachine machine;
  private OutputPort port;
  private long now;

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

  private final class Snapshots implements TaskSnapshots {
    @Override
    public void reached(long checkpointId) {}

    @Override
    public void prepared() {}

    @Override
    public void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside) {
      snapshots.add(checkpointId);
    }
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

  @BeforeEach
  void readSomeRecords() throws Exception {
    Reader code = new Reader();
    Task stage =
        new Task(
            1,
            code,
            List.of(new TaskOutput<Long>(Optional.empty(), List.of(), List.of(), Map.of())),
            state,
            new Snapshots());
    Backlog backlog = new Backlog();
    backlog.add(0, records(), LONGS, code, number -> true);
    machine =
        ChainMachine.ofInputs(
            List.of(stage),
            List.of(new ChainMachine.Input<>(channel, LONGS, code, ORIGIN)),
            aligning -> {},
            new Chain(() -> false, new TaskTimes(1, () -> 0)),
            new ChainMachine.Ends(backlog, new ChainOutputs(new EndlessRoom(), 1)));
    machine.open();
    machine.running();
    assertEquals(0, machine.step(0, 0, 3));
    assertEquals(List.of(0L, 1L), read.subList(0, 2));
    port = sender.open(OutputChannel.within(channel));
  }

  @Test
  void whatIsNotReadYetIsReadOnlyWhereTheJobGoesOn() throws Exception {
    int before = read.size();
    trigger(CUT);
    deliver(CUT);
    steps();
    assertEquals(before, read.size(), "records that are read again elsewhere");
    assertEquals(RECORDS - before, InFlightRecords.records(state, LONGS).size());
  }

  @Test
  void aJobThatIsStoppedDuringTheCutReadsOnAndTakesItsSavepoint() throws Exception {
    trigger(CUT);
    deliver(CUT);
    steps();
    trigger(STOP);
    deliver(STOP);
    steps();
    assertEquals(List.of(7L, 8L), snapshots);
    assertEquals(LongStream.range(0, RECORDS).boxed().toList(), read);
  }

  @Test
  void aCutThatArrivesAfterALaterCheckpointHasBegunHaltsNothing() throws Exception {
    trigger(CUT, STOP);
    deliver(CUT);
    steps();
    deliver(STOP);
    steps();
    assertEquals(List.of(7L, 8L), snapshots);
    assertEquals(LongStream.range(0, RECORDS).boxed().toList(), read);
  }

  /** Only the cut may be unaligned. */
  private void trigger(Barrier... barriers) throws Exception {
    List<Long> running = Stream.of(barriers).map(Barrier::checkpointId).toList();
    machine.obey(
        new Control(
            CheckpointView.NOTHING.next(running.get(0) - 1, running),
            List.of(barriers),
            0,
            false,
            new TreeMap<>(Map.of(CUT.checkpointId(), 0L))),
        ++now);
  }

  private void deliver(Barrier barrier) throws Exception {
    port.barrier(new Barrier(barrier.checkpointId(), barrier.last()));
    sender.flush();
    machine.arrived(0, come.remove());
  }

  private void steps() throws Exception {
    for (int i = 0; i < RECORDS; i++) {
      machine.step(++now, 0, 3);
    }
  }
}
