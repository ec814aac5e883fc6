package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Poll;
import io.cairn.testing.FakeTaskContext;
import io.cairn.testing.FakeTaskState;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source that goes on with the files that come into its directory. */
@Tag("slow")
class WatchedDirectoryTest {
  @TempDir Path directory;

  private final AtomicLong clock = new AtomicLong(1);
  private final List<FileSource<String>> sources = new ArrayList<>();
  private final List<FakeTaskContext> contexts = new ArrayList<>();
  private final List<String> read = new ArrayList<>();

  /** The splits of all instances in the last checkpoint. */
  private List<byte[]> splits = new ArrayList<>();

  private List<FakeTaskState> kept = List.of();
  private int valid;

  private void open(int parallelism) throws Exception {
    for (FileSource<String> source : sources) {
      source.close();
    }
    sources.clear();
    contexts.clear();
    read.subList(valid, read.size()).clear();
    FileReading<String> settings =
        new FileReading<>(directory.toUri(), new TextLines<>(line -> line, 0)).watch();
    for (int instance = 0; instance < parallelism; instance++) {
      List<byte[]> own = new ArrayList<>();
      for (int i = instance; i < splits.size(); i += parallelism) {
        own.add(splits.get(i));
      }
      FakeTaskContext context =
          FakeTaskContext.of(instance, parallelism)
              .restoringUnionOf(kept)
              .restoringSplits(kept.isEmpty() ? null : own);
      FileSource<String> source =
          new FileSource<>(settings, new ListingEnvironment(clock::get, Runnable::run));
      source.open(context);
      contexts.add(context);
      sources.add(source);
    }
  }

  private void save() {
    splits = new ArrayList<>();
    sources.forEach(source -> splits.addAll(source.splits()));
    kept = contexts.stream().map(FakeTaskContext::checkpoint).toList();
    valid = read.size();
  }

  private void poll(int seconds) throws Exception {
    for (int i = 0; i < seconds; i++) {
      clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
      for (FileSource<String> source : sources) {
        for (int idle = 0; idle < 2; ) { // one asks for a look, the other has its answer
          idle += source.poll(read::add).state() == Poll.State.MORE ? 0 : 1;
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void eachNewFileIsReadOnceThroughFailuresAndRescales(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> written = new ArrayList<>();
    open(1);
    for (int file = 0; file < 30; file++) {
      List<String> lines = new ArrayList<>();
      for (int i = random.nextInt(400); i >= 0; i--) {
        lines.add(file + " " + i);
      }
      written.addAll(lines);
      write(String.format("sales-%02d.csv", random.nextInt(90) + 100 * file), lines, random);
      poll(random.nextInt(4));
      if (random.nextInt(3) == 0) {
        save();
      } else if (random.nextInt(4) == 0) {
        open(1 + random.nextInt(4));
      }
    }
    poll(610); // The last lines have no line break.
    assertTrue(written.size() > 1_000, "written " + written.size());
    assertEquals(
        written.stream().sorted().toList(), read.stream().sorted().toList(), "seed " + seed);
  }

  /** Under another name, or slowly under its own, compressed or not. */
  private void write(String name, List<String> lines, Random random) throws Exception {
    Path file = directory.resolve(name);
    String text = String.join("\n", lines);
    if (random.nextInt(3) == 0) {
      Files.writeString(file, text.substring(0, text.length() / 2));
      poll(3);
      Files.writeString(file, text.substring(text.length() / 2), StandardOpenOption.APPEND);
      return;
    }
    String before =
        List.of("." + name, "_" + name, name + ".part", name + ".TMP").get(random.nextInt(4));
    Path half = directory.resolve(before);
    boolean compressed = random.nextBoolean();
    try (OutputStream out = Files.newOutputStream(half);
        OutputStream compressing = compressed ? new GZIPOutputStream(out) : out) {
      compressing.write(text.getBytes(StandardCharsets.UTF_8));
      poll(8);
    }
    Files.move(half, compressed ? directory.resolve(name + ".gz") : file);
  }

  @Test
  void whatWasReadMayGoAndASourceThatDidNotWatchIsNotContinued() throws Exception {
    Files.writeString(directory.resolve("a"), "1\n2\n");
    open(1);
    poll(7);
    save();
    Files.delete(directory.resolve("a"));
    open(2);
    Files.writeString(directory.resolve("b"), "3\n");
    poll(7);
    assertEquals(List.of("1", "2", "3"), read);

    kept = List.of(FakeTaskState.NONE);
    IllegalStateException refused = assertThrows(IllegalStateException.class, () -> open(1));
    assertTrue(refused.getMessage().contains("--drop-state out-1"), refused.getMessage());
  }
}
