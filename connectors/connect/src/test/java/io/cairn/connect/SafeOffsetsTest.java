package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SafeOffsetsTest {
  private static final Map<String, Object> LOG = Map.of("log", "a");

  private final SafeOffsets offsets = new SafeOffsets(at(5));

  private static Offsets at(long next) {
    return new Offsets(List.of(new SourceOffset(LOG, Map.of("next", next))));
  }

  @Test
  void aTaskHearsOfNoOffsetThatAFailureCanTakeBack() {
    offsets.gave(4);
    assertEquals(Map.of("next", 5L), offsets.offset(LOG));
    offsets.confirm(3, at(8));
    assertEquals(Map.of("next", 8L), offsets.offset(LOG));
  }

  @Test
  @Tag("slow")
  void aTaskThatBeginsAgainDoesSoBehindAllThatItGave() throws Exception {
    offsets.gave(4);
    offsets.failedTransiently();
    FutureTask<Map<String, Object>> answer = new FutureTask<>(() -> offsets.offset(LOG));
    Thread task = new Thread(answer);
    task.start();
    while (task.getState() != Thread.State.WAITING && !answer.isDone()) {
      Thread.onSpinWait();
    }
    offsets.confirm(4, at(9));
    assertEquals(Map.of("next", 9L), answer.get());
  }

  @Test
  void offsetsAreStoredAsEver() throws IOException {
    String golden =
        "00000001"
            + "0000000170"
            + "730000000161"
            + "00000001"
            + "000000016e"
            + "6c0000000000000007";
    var in = new DataInputStream(new ByteArrayInputStream(HexFormat.of().parseHex(golden)));
    assertEquals(
        new SourceOffset(Map.of("p", "a"), Map.of("n", 7L)), SourceOffset.SERIALIZER.read(in));
  }
}
