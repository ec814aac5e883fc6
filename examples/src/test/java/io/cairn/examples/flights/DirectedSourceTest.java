package io.cairn.examples.flights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.InputProgress;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectedSourceTest {
  private static final int RECORDS = 1_000;

  private final List<Integer> emitted = new ArrayList<>();
  private long nanos;
  private DemoSignals signals;
  private DirectedSource<Integer> source;

  @BeforeEach
  void create(@TempDir Path directory) {
    signals = new DemoSignals(directory);
    source = new DirectedSource<>(new Numbers(), 100, signals, () -> nanos);
  }

  /** Polls as a task does, and returns whether the input has ended within this time. */
  private boolean endsWithin(Duration time) throws Exception {
    long end = nanos + time.toNanos();
    while (nanos < end) {
      Poll poll = source.poll(emitted::add);
      if (poll.state() == Poll.State.END) {
        return true;
      }
      nanos += poll.pauseNanos();
    }
    return false;
  }

  @Test
  void recordsStillFlowLongAfterTheRateWouldHaveUsedThemUp() throws Exception {
    assertFalse(endsWithin(Duration.ofSeconds(8)));
    assertEquals(800, emitted.size());
    assertFalse(endsWithin(Duration.ofSeconds(40)));
    assertEquals(900, emitted.size(), 3);
  }

  @Test
  void evenAnInputThatIsUsedUpEndsOnlyAfterTheSignal() throws Exception {
    assertFalse(endsWithin(Duration.ofMinutes(3)));
    assertEquals(RECORDS, emitted.size());
    signals.letInputEnd();
    assertTrue(endsWithin(Duration.ofNanos(1)));
  }

  @Test
  void afterTheSignalTheRestIsReadWithoutAPause() throws Exception {
    assertFalse(endsWithin(Duration.ofSeconds(1)));
    signals.letInputEnd();
    assertTrue(endsWithin(Duration.ofNanos(1)));
    assertEquals(IntStream.range(0, RECORDS).boxed().toList(), emitted);
  }

  private static final class Numbers implements SplitSource<Integer> {
    private int next;

    @Override
    public void open(TaskContext context) {}

    @Override
    public Poll poll(Output<Integer> out) throws Exception {
      while (next < RECORDS && out.takesMore()) {
        out.emit(next++);
      }
      return next < RECORDS ? Poll.more() : Poll.end();
    }

    @Override
    public List<byte[]> splits() {
      return List.of();
    }

    @Override
    public Optional<InputProgress> inputProgress() {
      return Optional.of(new InputProgress(next, RECORDS - next));
    }
  }
}
