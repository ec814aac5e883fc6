package io.cairn.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.PlaceColumns;
import io.cairn.protocol.v1.TaskPlace;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

final class PackedPlacesTest {
  private static TaskPlace.Builder on(int agent) {
    return TaskPlace.newBuilder()
        .setAgentId("a" + agent)
        .setIncarnation(agent + 1L)
        .setHost("agent-" + agent + ".example")
        .setPort(7_401);
  }

  private static List<TaskPlace> unpacked(ByteString packed) throws IOException {
    return PackedPlaces.unpacked(Deploy.newBuilder().setPackedPlaces(packed).build())
        .getPlacesList();
  }

  private static ByteString deflated(byte[] bytes) throws IOException {
    ByteString.Output packed = ByteString.newOutput();
    try (OutputStream out = new DeflaterOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteString();
  }

  @Test
  void randomPlacesComeBackAndDamagedOnesAreRefused() throws IOException {
    for (long seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      List<TaskPlace> places =
          IntStream.range(0, 1 + random.nextInt(400))
              .mapToObj(
                  task ->
                      on(random.nextInt(20))
                          .setPart(random.nextInt(task + 1))
                          .setAttempt(random.nextInt(3))
                          .build())
              .toList();
      ByteString packed = PackedPlaces.pack(places);
      assertEquals(places, unpacked(packed), "seed " + seed);
      ByteString cut = packed.substring(0, 1 + random.nextInt(packed.size() - 1));
      assertThrows(IOException.class, () -> unpacked(cut), "seed " + seed);
    }
  }

  @Test
  void theSizeFollowsTheAgentsAndNotTheTasks() {
    List<TaskPlace> places =
        IntStream.range(0, 10_000).mapToObj(task -> on(task % 1_000).build()).toList();
    int bytes = PackedPlaces.pack(places).size();
    assertTrue(bytes < 10 * 1_000, bytes + " bytes");
  }

  @Test
  void columnsThatDoNotFitOrExpandWithoutEndAreRefused() throws IOException {
    PlaceColumns.Builder columns = PlaceColumns.newBuilder().addAgents(on(1)).addAgent(1);
    for (byte[] bytes :
        List.of(
            columns.build().toByteArray(),
            columns.addPart(0).addAttempt(0).build().toByteArray(),
            new byte[5 << 20])) {
      ByteString packed = deflated(bytes);
      assertThrows(IOException.class, () -> unpacked(packed));
    }
  }
}
