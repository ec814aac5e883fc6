package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class FileTailTest {
  @TempDir Path directory;

  private final AtomicLong clock = new AtomicLong(1);

  /** A program that logs, and others that rename, copy, cut off and pack what it has written. */
  private final class Log {
    private final String name;
    private final Random random;
    private final List<String> written = new ArrayList<>();
    private String half = "";
    private int generation;

    Log(String name, Random random) {
      this.name = name;
      this.random = random;
    }

    private Path file(int generation) {
      return directory.resolve(generation == 0 ? name : name + "." + generation);
    }

    private Path compressed(int generation) {
      return directory.resolve(name + "." + generation + ".gz");
    }

    void write(Path to) throws IOException {
      StringBuilder lines = new StringBuilder(half);
      half = "";
      if (!Files.exists(to) || Files.size(to) == 0) {
        lines.append("started\n");
        written.add("started");
      }
      for (int i = random.nextInt(random.nextBoolean() ? 4 : 400); i >= 0; i--) {
        String line = name + " " + generation + " " + written.size();
        written.add(line);
        lines.append(line).append('\n');
      }
      if (random.nextInt(3) == 0) { // the rest of the last line comes later
        int cut = lines.length() - 1 - random.nextInt(3);
        half = lines.substring(cut);
        lines.setLength(cut);
      }
      Files.writeString(
          to,
          lines,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND,
          StandardOpenOption.WRITE);
    }

    void finishLine(Path to) throws IOException {
      Files.writeString(to, half, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      half = "";
    }

    private void shift() throws IOException {
      for (int older = 9; older > 0; older--) {
        if (Files.exists(file(older))) {
          Files.move(file(older), file(older + 1));
        }
        if (Files.exists(compressed(older))) {
          Files.move(compressed(older), compressed(older + 1));
        }
      }
    }

    void rotate(Reader reader) throws Exception {
      if (!Files.exists(file(0))) {
        return;
      }
      shift();
      if (random.nextBoolean()) {
        Files.move(file(0), file(1));
        reader.maybePoll();
        if (random.nextBoolean()) { // it has not heard of it yet
          write(file(1));
        }
        finishLine(file(1));
      } else {
        finishLine(file(0));
        Files.copy(file(0), file(1));
        reader.maybePoll();
        Files.write(file(0), new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
      }
      generation++;
      reader.maybePoll();
    }

    void pack(Reader reader) throws Exception {
      int older = 2 + random.nextInt(3);
      if (!Files.exists(file(older)) || Files.exists(compressed(older))) {
        return;
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
        out.write(Files.readAllBytes(file(older)));
      }
      byte[] all = bytes.toByteArray();
      Files.write(compressed(older), Arrays.copyOf(all, all.length / 2));
      reader.maybePoll();
      Files.write(compressed(older), all, StandardOpenOption.TRUNCATE_EXISTING);
      reader.maybePoll();
      Files.delete(file(older));
    }
  }

  /** All instances of the source, with failures. */
  private final class Reader {
    private final FileReading<String> settings;
    private final Random random;
    private final boolean fromNow;
    private final List<String> read = new ArrayList<>();
    private final List<Source<String>> sources = new ArrayList<>();
    private List<FakeTaskContext> contexts = new ArrayList<>();
    private List<FakeTaskState> checkpoint = List.of();
    private int valid;

    Reader(FileReading<String> settings, Random random) throws Exception {
      this(settings, random, false);
    }

    Reader(FileReading<String> settings, Random random, boolean fromNow) throws Exception {
      this.settings = settings;
      this.random = random;
      this.fromNow = fromNow;
      open(1);
    }

    private void open(int parallelism) throws Exception {
      contexts = new ArrayList<>();
      sources.clear();
      for (int instance = 0; instance < parallelism; instance++) {
        FakeTaskContext context =
            FakeTaskContext.of(instance, parallelism).restoringUnionOf(checkpoint);
        Source<String> source =
            new TailSource<>(settings, fromNow, new ListingEnvironment(clock::get, Runnable::run));
        source.open(context);
        contexts.add(context);
        sources.add(source);
      }
    }

    Poll.State poll(Source<String> source) throws Exception {
      int most = 1 + random.nextInt(300);
      int before = read.size();
      Output<String> out =
          new Output<>() {
            @Override
            public void emit(String line) {
              read.add(line);
            }

            @Override
            public boolean takesMore() {
              return read.size() < before + most;
            }
          };
      return source.poll(out).state();
    }

    void maybePoll() throws Exception {
      for (int polls = random.nextInt(6); polls > 0; polls--) {
        clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(random.nextInt(1_500)));
        poll(sources.get(random.nextInt(sources.size())));
      }
      if (random.nextInt(4) == 0) {
        save();
      } else if (random.nextInt(6) == 0) {
        fail(1 + random.nextInt(3));
      }
    }

    void save() throws Exception {
      for (Source<String> source : sources) {
        source.snapshot();
      }
      checkpoint = contexts.stream().map(FakeTaskContext::checkpoint).toList();
      valid = read.size();
    }

    void fail(int parallelism) throws Exception {
      for (Source<String> source : sources) {
        source.close();
      }
      read.subList(valid, read.size()).clear();
      open(parallelism);
    }

    /** Until nothing comes for so long, by the source's clock. */
    void toTheEnd(int seconds) throws Exception {
      for (int idleSeconds = 0; idleSeconds < seconds; idleSeconds++) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
        int before = read.size();
        for (Source<String> source : sources) {
          for (int idle = 0; idle < 2; ) { // one asks for a look, the other has its answer
            idle += poll(source) == Poll.State.MORE ? 0 : 1;
          }
        }
        idleSeconds = read.size() > before ? 0 : idleSeconds;
      }
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("cairn.firstSeed", 1);
    return LongStream.range(first, first + (Boolean.getBoolean("cairn.full") ? 200 : 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachLineIsReadOnceThroughRotationsAndFailures(long seed) throws Exception {
    Random random = new Random(seed);
    List<Log> logs = List.of(new Log("app.log", random), new Log("web.log", random));
    FileReading<String> settings = reading("*.log");
    Reader reader = new Reader(settings, random);
    for (int step = 0; step < 40; step++) {
      Log log = logs.get(random.nextInt(2));
      switch (random.nextInt(5)) {
        case 0 -> log.rotate(reader);
        case 1 -> log.pack(reader);
        default -> log.write(log.file(0));
      }
      reader.maybePoll();
    }
    List<String> written = new ArrayList<>();
    for (Log log : logs) {
      log.finishLine(log.file(0));
      written.addAll(log.written);
    }
    reader.toTheEnd(20);
    assertTrue(written.size() > 500, "written " + written.size());
    List<String> missing = without(written, reader.read);
    List<String> repeated = without(reader.read, written);
    assertEquals(
        "missing [] repeated []", "missing " + missing + " repeated " + repeated, "seed " + seed);
  }

  @Test
  void theLastLineOfAFileThatIsWrittenNoMoreNeedsNoEnd() throws Exception {
    Files.writeString(directory.resolve("app.log"), "a\nhalf");
    Reader reader = new Reader(reading("app.log"), new Random(1));
    reader.toTheEnd(100);
    assertEquals(List.of("a"), reader.read);
    Files.move(directory.resolve("app.log"), directory.resolve("app.log.1"));
    Files.writeString(directory.resolve("app.log"), "b\n");
    reader.toTheEnd(100);
    assertEquals(List.of("a", "b", "half"), reader.read);
  }

  @Test
  void whoBeginsNowReadsWhatIsWrittenLater() throws Exception {
    Files.writeString(directory.resolve("app.log"), "a\nha");
    Files.writeString(directory.resolve("app.log.1"), "older\n");
    Reader reader = new Reader(reading("app.log"), new Random(1), true);
    Files.writeString(directory.resolve("app.log"), "lf\nb\n", StandardOpenOption.APPEND);
    reader.toTheEnd(100);
    assertEquals(List.of("half", "b"), reader.read);
  }

  @Test
  void olderFilesComeFirst() throws Exception {
    Files.writeString(directory.resolve("app.log"), "5\n");
    Files.writeString(directory.resolve("app.log.1"), "4\n");
    Files.writeString(directory.resolve("app.log.10"), "3\n");
    Files.writeString(directory.resolve("app-2026-12-02.log"), "2\n");
    Files.writeString(directory.resolve("app-2026-12-01.log"), "1\n");
    Files.writeString(directory.resolve("apple.log"), "of another log\n");
    Reader reader = new Reader(reading("app.log"), new Random(1));
    reader.toTheEnd(3);
    assertEquals(List.of("1", "2", "3", "4", "5"), reader.read);
  }

  private FileReading<String> reading(String pattern) {
    return new FileReading<>(
        URI.create(directory.toUri() + pattern), new TextLines<>(line -> line, 0));
  }

  private static List<String> without(List<String> all, List<String> some) {
    Map<String, Integer> left = new TreeMap<>();
    all.forEach(line -> left.merge(line, 1, Integer::sum));
    some.forEach(line -> left.merge(line, -1, Integer::sum));
    return left.entrySet().stream()
        .filter(one -> one.getValue() > 0)
        .map(one -> one.getKey() + " x" + one.getValue())
        .toList();
  }

  @Test
  void whatIsKnownOfFilesIsStoredAsEver() throws Exception {
    String tailed =
        "07"
            + "0161"
            + "03612e31"
            + "0000000000000002"
            + "00000003"
            + "0000000000000004"
            + "0000000000000005"
            + "0000000000000006";
    assertEquals(tailed, stored(TailedFile.class, new TailedFile("a", "a.1", 2, 3, 4, 5, 6)));
    assertEquals(
        "02" + "ca978112ca1bbdca" + "0000000000000007",
        stored(SeenFile.class, new SeenFile(SeenFile.idOf("a"), 7)));
  }

  private static <R extends Record> String stored(Class<R> type, R record) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Serializers.records(type).write(record, new DataOutputStream(bytes));
    return HexFormat.of().formatHex(bytes.toByteArray());
  }
}
