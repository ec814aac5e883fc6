package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.testing.FakeTaskContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source of all files in a directory. */
class DirectorySourceTest {

  @TempDir Path directory;

  @Test
  void notesBesideTheFilesAreLeftOutAndAPatternChooses() throws Exception {
    write("part-0", "a\nb");
    write("part-1 é", "c\n");
    write("other", "d\n");
    write("_SUCCESS", "");
    write(".part-0.crc", "crc");
    URI all = directory.toUri();
    assertEquals(List.of("a", "b", "c", "d"), read(all));
    assertEquals(
        List.of("a", "b", "c", "d"), read(URI.create(all.toString().replaceAll("/$", ""))));
    assertEquals(List.of("a", "b", "c"), read(all.resolve("part-*")));
    assertThrows(IOException.class, () -> read(all.resolve("none*")));
  }

  @Test
  void ofASinkWhatIsCommittedIsRead() throws Exception {
    Files.createDirectories(directory.resolve("pending"));
    write("pending/x", "not yet");
    assertThrows(IOException.class, () -> read(directory.toUri()));
    Files.createDirectories(directory.resolve("committed"));
    write("committed/y", "done");
    assertEquals(List.of("done"), read(directory.toUri()));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void eachLineIsReadOnceWhateverTheParallelism(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int file = 0; file < 9; file++) {
      List<String> some = new ArrayList<>();
      for (int i = random.nextInt(900); i > 0; i--) {
        some.add(file + " " + i);
      }
      write("part-" + file, String.join("\n", some));
      lines.addAll(some);
    }
    List<String> read = new ArrayList<>();
    List<byte[]> positions = null;
    for (int left = 5; left >= 0; left--) {
      int parallelism = 1 + random.nextInt(4);
      List<byte[]> next = new ArrayList<>();
      for (int instance = 0; instance < parallelism; instance++) {
        try (FileSource<String> source = source(directory.toUri())) {
          List<byte[]> mine = new ArrayList<>();
          for (int i = instance; positions != null && i < positions.size(); i += parallelism) {
            mine.add(positions.get(i));
          }
          FakeTaskContext context = FakeTaskContext.of(instance, parallelism);
          source.open(positions == null ? context : context.restoringSplits(mine));
          for (int polls = left == 0 ? 1_000 : random.nextInt(4); polls > 0; polls--) {
            source.poll(read::add);
          }
          next.addAll(source.splits());
        }
      }
      positions = next;
    }
    assertEquals(lines.stream().sorted().toList(), read.stream().sorted().toList(), "seed " + seed);
  }

  @Test
  void aFileThatHasChangedSinceItWasBegunIsRefused() throws Exception {
    write("a", "1\n2\n");
    List<byte[]> before;
    List<byte[]> begun;
    try (FileSource<String> source = source(directory.toUri())) {
      source.open(new FakeTaskContext());
      before = source.splits();
      source.poll(
          new Output<>() {
            @Override
            public void emit(String line) {}

            @Override
            public boolean takesMore() {
              return false;
            }
          });
      begun = source.splits();
    }
    write("a", "3\n4\n5\n");
    try (FileSource<String> source = source(directory.toUri())) {
      source.open(new FakeTaskContext().restoringSplits(begun));
      IOException changed = assertThrows(IOException.class, () -> source.poll(line -> {}));
      assertTrue(changed.getMessage().contains("a has changed"), changed.getMessage());
    }
    try (FileSource<String> source = source(directory.toUri())) {
      source.open(new FakeTaskContext().restoringSplits(before));
      List<String> read = new ArrayList<>();
      source.poll(read::add);
      assertEquals(List.of("3", "4"), read);
    }
  }

  private static FileSource<String> source(URI files) {
    return FileSource.lines(files, line -> line).build();
  }

  private static List<String> read(URI files) throws Exception {
    List<String> read = new ArrayList<>();
    try (FileSource<String> source = source(files)) {
      source.open(new FakeTaskContext());
      while (source.poll(read::add).state() != Poll.State.END) {
        // the next lines
      }
    }
    return read.stream().sorted().toList();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
