package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.cairn.api.BadRecordException;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.DeadLetter;
import io.cairn.api.InputSplit;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.SideOutput;
import io.cairn.api.Source;
import io.cairn.api.SplitSource;
import io.cairn.api.TaskContext;
import io.cairn.protocol.FormatLevel;
import java.lang.reflect.Proxy;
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
@SuppressWarnings("deprecation") // also tests the former ways to handle bad records
final class SourceRun implements AutoCloseable {
  /** The output refuses this line, as that of an agent does one without a timestamp. */
  static final String UNTIMED = "no timestamp";

  final List<String> read = new ArrayList<>();
  final List<BrokenLine> brokenLines = new ArrayList<>();
  final List<DeadLetter> deadLetters = new ArrayList<>();

  /** The last reported state of each split: {@code idle}, {@code holds} or {@code paused}. */
  final Map<String, String> splitStates = new TreeMap<>();

  /** These hold for the next {@link #start}. */
  Optional<BadRecordPolicy> policy = Optional.empty();

  int formatLevel = FormatLevel.NEWEST;
  boolean hasDeadLetterSink;

  private final AtomicLong clock = new AtomicLong(1);
  private final Function<ListingEnvironment, Source<String>> code;
  private final List<Source<String>> sources = new ArrayList<>();
  private final List<ListsContext> lists = new ArrayList<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.cairn.api.files");
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private List<ListsContext> kept = List.of();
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
      TestContext plain = TestContext.of(instance, parallelism).atLevel(formatLevel);
      ListsContext all = ListsContext.restored(kept, instance, parallelism);
      Source<String> source = code.apply(new ListingEnvironment(clock::get, Runnable::run));
      sources.add(source);
      lists.add(all);
      source.open(
          observed(all.of(kept.isEmpty() ? plain : plain.goingOnWith(own), !kept.isEmpty())));
    }
    return this;
  }

  private TaskContext observed(TaskContext context) {
    Optional<BadRecordPolicy> set = policy;
    return (TaskContext)
        Proxy.newProxyInstance(
            SourceRun.class.getClassLoader(),
            new Class<?>[] {TaskContext.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "badRecordPolicy" -> set;
                  case "hasDeadLetterSink" -> hasDeadLetterSink;
                  case "inputSplit" -> new ObservedSplit((String) arguments[0]);
                  default -> method.invoke(context, arguments);
                });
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
    kept = lists.stream().map(ListsContext::checkpoint).toList();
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
    lists.clear();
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
      if (side.equals(DeadLetter.OUTPUT)) {
        deadLetters.add((DeadLetter) record);
      } else {
        brokenLines.add((BrokenLine) record);
      }
    }
  }

  private final class ObservedSplit implements InputSplit {
    private final String id;

    ObservedSplit(String id) {
      this.id = id;
    }

    @Override
    public void begin() {}

    @Override
    public void idle() {
      splitStates.put(id, "idle");
    }

    @Override
    public void reached(long millis) {}

    @Override
    public void end() {
      splitStates.remove(id);
    }

    @Override
    public void pause(boolean holds) {
      splitStates.put(id, holds ? "holds" : "paused");
    }
  }
}
