package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import io.cairn.protocol.FormatLevel;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskContext.SplitState;
import io.cairn.testing.FakeTaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/** Drives the instances of a file source on a clock of its own, with checkpoints and restarts. */
final class SourceRun implements AutoCloseable {
  /** The output refuses this line, as that of an agent does one without a timestamp. */
  static final String UNTIMED = "no timestamp";

  final List<String> read = new ArrayList<>();
  final List<DeadLetter> deadLetters = new ArrayList<>();

  /** These hold for the next {@link #start}. */
  Optional<BadRecordPolicy> policy = Optional.empty();

  int formatLevel = FormatLevel.NEWEST;
  boolean hasDeadLetterSink;

  private final AtomicLong clock = new AtomicLong(1);
  private final Function<ListingEnvironment, Source<String>> code;
  private final List<Source<String>> sources = new ArrayList<>();
  private final List<FakeTaskContext> contexts = new ArrayList<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.cairn.api.files");
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private List<FakeTaskState> kept = List.of();
  private List<byte[]> splits = List.of();
  private int valid;

  private SourceRun(Function<ListingEnvironment, Source<String>> code) {
    this.code = code;
    logged.start();
    logger.setLevel(Level.WARN);
    logger.addAppender(logged);
  }

  static SourceRun of(FileReading<String> settings) {
    return new SourceRun(environment -> new FileSource<>(settings, environment));
  }

  static SourceRun tailing(FileReading<String> settings, boolean fromNow) {
    return new SourceRun(environment -> new TailSource<>(settings, fromNow, environment));
  }

  /** Starts from the last checkpoint, if there is one. */
  SourceRun start(int parallelism) throws Exception {
    stop();
    read.subList(valid, read.size()).clear();
    for (int instance = 0; instance < parallelism; instance++) {
      List<byte[]> own = new ArrayList<>();
      for (int i = instance; i < splits.size(); i += parallelism) {
        own.add(splits.get(i));
      }
      FakeTaskContext context =
          FakeTaskContext.of(instance, parallelism)
              .atLevel(formatLevel)
              .withPolicy(policy)
              .withDeadLetterSink(hasDeadLetterSink)
              .restoringUnionOf(kept)
              .restoringSplits(kept.isEmpty() ? null : own);
      Source<String> source = code.apply(new ListingEnvironment(clock::get, Runnable::run));
      sources.add(source);
      contexts.add(context);
      source.open(context);
    }
    return this;
  }

  void checkpoint() throws Exception {
    splits = new ArrayList<>();
    for (Source<String> source : sources) {
      if (source instanceof SplitSource<?> divided) {
        splits.addAll(divided.splits());
      } else {
        source.snapshot();
      }
    }
    kept = contexts.stream().map(FakeTaskContext::checkpoint).toList();
    valid = read.size();
  }

  /** Lets so many seconds pass, and reads all that there is in each. */
  SourceRun run(int seconds) throws Exception {
    for (int i = 0; i < seconds; i++) {
      clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
      for (Source<String> source : sources) {
        for (int idle = 0; idle < 2; ) { // one asks for a listing, the other has its answer
          idle += source.poll(new Collected()).state() == Poll.State.MORE ? 0 : 1;
        }
      }
    }
    return this;
  }

  /** Polls the first instance until it has emitted anything. */
  void readSome() throws Exception {
    for (int before = read.size(), polls = 0; read.size() == before && polls < 100; polls++) {
      clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
      sources.get(0).poll(new Collected());
    }
  }

  Optional<String> trouble() throws Exception {
    return sources.get(0).inputTrouble();
  }

  /** Returns what the running instances have last reported about each split. */
  Map<String, SplitState> splitStates() {
    Map<String, SplitState> all = new TreeMap<>();
    contexts.forEach(context -> all.putAll(context.splitStates()));
    return all;
  }

  List<String> warnings() {
    return logged.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  /** How many warnings have this text in them. */
  long warned(String text) {
    return warnings().stream().filter(one -> one.contains(text)).count();
  }

  private void stop() throws Exception {
    for (Source<String> source : sources) {
      source.close();
    }
    sources.clear();
    contexts.clear();
  }

  @Override
  public void close() {
    logger.detachAppender(logged);
    logger.setLevel(null);
    assertDoesNotThrow(this::stop);
  }

  private final class Collected implements Output<String> {
    @Override
    public void emit(String line) {
      if (line.equals(UNTIMED)) {
        throw new BadRecordException("its timestamp is missing");
      }
      read.add(line);
    }

    @Override
    public <S> void emit(SideOutput<S> side, S record) {
      assertEquals(DeadLetter.OUTPUT, side);
      deadLetters.add((DeadLetter) record);
    }
  }
}
