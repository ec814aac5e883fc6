package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdOutputStream;
import io.cairn.api.Poll;
import io.cairn.testing.FakeTaskContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines of files that are compressed, or in another encoding than UTF-8. */
class TextAsSavedTest {

  @TempDir Path directory;

  @Test
  void linesOfAnotherEncodingAreRefusedWithTheirNumber() throws Exception {
    URI file = write("Ulm\nMüller\nMöller\n".getBytes(Charset.forName("windows-1252")));
    BrokenLineException broken = assertThrows(BrokenLineException.class, () -> read(file));
    assertEquals(2, broken.lineNumber());
    assertTrue(broken.getMessage().contains("not written in UTF-8"), broken.getMessage());
    URI wide = write("\uFEFFUlm\n".getBytes(StandardCharsets.UTF_16LE));
    IOException refused = assertThrows(IOException.class, () -> read(wide));
    assertTrue(refused.getMessage().contains("UTF-16"), refused.getMessage());
  }

  @Test
  void aByteOrderMarkIsNoPartOfALineAndAReplacementCharacterMayBe() throws Exception {
    URI file = write("\uFEFFa\n\uFFFDb\n".getBytes(StandardCharsets.UTF_8));
    assertEquals(List.of("a", "\uFFFDb"), read(file));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void compressedLinesAreReadOnceWhateverTheParallelism(long seed) throws Exception {
    Random random = new Random(seed);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      lines.add(i + "x".repeat(random.nextInt(20)));
    }
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out =
        seed % 2 == 0 ? new GZIPOutputStream(compressed) : new ZstdOutputStream(compressed)) {
      out.write(("head\n" + String.join("\n", lines)).getBytes(StandardCharsets.UTF_8));
    }
    URI file = write(compressed.toByteArray());
    List<String> read = new ArrayList<>();
    List<byte[]> positions = null;
    for (int left = 6; left >= 0; left--) {
      int parallelism = 1 + random.nextInt(4);
      List<byte[]> next = new ArrayList<>();
      for (int instance = 0; instance < parallelism; instance++) {
        try (FileSource<String> source =
            FileSource.lines(file, line -> line).headerLines(1).build()) {
          FakeTaskContext context = FakeTaskContext.of(instance, parallelism);
          source.open(
              positions == null
                  ? context
                  : context.restoringSplits(every(positions, instance, parallelism)));
          for (int polls = left == 0 ? 1_000 : random.nextInt(5); polls > 0; polls--) {
            source.poll(read::add);
          }
          next.addAll(source.splits());
          source.poll(record -> {}); // lost with the attempt
        }
      }
      positions = next;
    }
    assertEquals(lines, read, "seed " + seed);
  }

  private static List<byte[]> every(List<byte[]> all, int first, int step) {
    List<byte[]> some = new ArrayList<>();
    for (int i = first; i < all.size(); i += step) {
      some.add(all.get(i));
    }
    return some;
  }

  private static List<String> read(URI file) throws Exception {
    List<String> read = new ArrayList<>();
    try (FileSource<String> source = FileSource.lines(file, line -> line).build()) {
      source.open(new FakeTaskContext());
      while (source.poll(read::add).state() != Poll.State.END) {
        // the next lines
      }
    }
    return read;
  }

  private URI write(byte[] bytes) throws IOException {
    return Files.write(Files.createTempFile(directory, "lines", ""), bytes).toUri();
  }
}
