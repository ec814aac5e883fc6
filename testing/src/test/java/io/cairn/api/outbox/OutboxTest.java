package io.cairn.api.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.local.LocalJob;
import io.cairn.testing.SinkContract;
import io.cairn.trial.JobTrial;
import java.io.DataInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is written into a store with transactions is there once, whatever happens to either. */
@Tag("slow")
class OutboxTest {

  private static Outbox<String, String> outbox(MemoryStore.Place place) {
    return new Outbox<>(record -> record, Serializers.string(), new MemoryStore(place));
  }

  @Test
  void keepsWhatSinksPromise() throws Exception {
    MemoryStore.Place place = new MemoryStore.Place(1, 0);

    SinkContract.check(() -> outbox(place), number -> "row " + number, place::visible);
  }

  @Test
  void keepsItWithRecordsOfAllSizes() throws Exception {
    MemoryStore.Place place = new MemoryStore.Place(1, 0);
    Random random = new Random(3);

    SinkContract.check(
        () -> outbox(place),
        number -> number + ":" + "x".repeat(random.nextInt(1 << random.nextInt(20))),
        place::visible);
  }

  /** The store says no, or loses its answers, and tasks die. */
  @Test
  void isExactWhenTheStoreFailsToo() throws Exception {
    Map<String, MemoryStore.Place> places = new ConcurrentHashMap<>();
    Job job =
        (define, arguments) ->
            define
                .source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<>(number -> "row " + number, 300, 0),
                    Serializers.string())
                .sink("out", 2, () -> outbox(places.get(arguments.text("place"))));

    JobTrial.of(job)
        .committedBy(
            "place",
            run -> {
              places.put("" + run, new MemoryStore.Place(run, 1));
              return "" + run;
            },
            arguments -> places.get(arguments.get("place")).visible())
        .runs(3)
        .check();

    assertTrue(places.values().stream().mapToInt(place -> place.faults).sum() > 3);
  }

  /** Ten thousand records wait while nobody is there to take them, and the job reads on. */
  @Test
  void deliversAfterAnOutage() throws Exception {
    MemoryStore.Place place = new MemoryStore.Place(1, 0);
    place.leave(4);
    Job job =
        (define, arguments) ->
            define
                .source(
                    "numbers",
                    1,
                    () -> new GeneratorSource<>(number -> "row " + number, 10_000, 0),
                    Serializers.string())
                .sink("out", 1, () -> outbox(place));

    LocalJob.run(job, Map.of());

    assertEquals(10_000, place.visible().stream().distinct().count());
    assertEquals(10_000, place.visible().size());
  }

  @Test
  void saysSoWhenTheStoreHasForgotten() throws Exception {
    MemoryStore.Place place = new MemoryStore.Place(1, 0);
    Delivery<String> delivery = new Delivery<>("out", new MemoryStore(place), null, null, null);
    delivery.expect("mine", 7);

    LostMarkException lost = assertThrows(LostMarkException.class, () -> delivery.upTo("mine", 8));

    assertEquals(
        new LostMarkException("out", "mine", 7, OptionalLong.empty()).getMessage(),
        lost.getMessage());
    assertTrue(lost.getMessage().contains("--drop-state out/outbox"), lost.getMessage());
  }

  /** The file is read for ever, and never made again. */
  @Test
  void readsTheFirstVersionOfItsOrder() throws Exception {
    try (var in = new DataInputStream(getClass().getResourceAsStream("/golden/outbox-order-v1"))) {
      assertEquals(new Succession.Entry("west.1.out.0.2", 3, 17), Succession.SERIALIZER.read(in));
      assertEquals(-1, in.read());
    }
    assertEquals("outbox-order/1", Succession.SERIALIZER.schema());
  }

  @Test
  void readsBlocksAsTheyWereWritten() throws Exception {
    Random random = new Random(5);
    BlockWriter<String> writer = new BlockWriter<>(Serializers.string());
    List<String> written = new ArrayList<>();
    List<byte[]> blocks = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      String record = "ä".repeat(random.nextInt(50));
      writer.add(record);
      written.add(record);
      if (random.nextInt(100) == 0) {
        blocks.add(writer.take());
      }
    }
    blocks.add(writer.take());

    List<String> read = new ArrayList<>();
    new BlockRecords<>(blocks, Serializers.string()).forEach(read::add);

    assertEquals(written, read);
  }
}
