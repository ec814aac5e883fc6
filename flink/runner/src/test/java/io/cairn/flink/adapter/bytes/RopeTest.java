package io.cairn.flink.adapter.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.flink.core.fs.FSDataInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RopeTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void aRopeOfArraysAndFilesReadsLikeOneArray(long seed) throws IOException {
    Random random = new Random(seed);
    byte[] model = new byte[4 * Rope.CHUNK_BYTES];
    random.nextBytes(model);
    int[] lengths = {0, 1, 70_000, Rope.CHUNK_BYTES, Rope.CHUNK_BYTES + 1};
    List<Rope> pieces = new ArrayList<>();
    for (int from = 0, length; from < model.length; from += length) {
      length = Math.min(model.length - from, lengths[random.nextInt(lengths.length)]);
      Spool spool = new Spool(() -> directory);
      spool.write(model, from, length);
      pieces.add(spool.toRope());
    }
    Rope rope = Rope.join(pieces);

    assertThat(rope.digest()).isEqualTo(Rope.of(model).digest());
    FSDataInputStream in = rope.open();
    for (int i = 0; i < 50; i++) {
      int from = random.nextInt(model.length);
      int to = Math.min(model.length, from + lengths[random.nextInt(lengths.length)]);
      byte[] expected = Arrays.copyOfRange(model, from, to);
      assertThat(Arrays.mismatch(rope.slice(from, to).toArray(), expected)).isEqualTo(-1);
      in.seek(from);
      assertThat(Arrays.mismatch(in.readNBytes(to - from), expected)).isEqualTo(-1);
      assertThat(in.read()).isEqualTo(to == model.length ? -1 : Byte.toUnsignedInt(model[to]));
    }
    rope.deleteFiles();
    assertThat(directory).isEmptyDirectory();
  }
}
