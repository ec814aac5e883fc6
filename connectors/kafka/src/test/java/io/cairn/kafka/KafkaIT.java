package io.cairn.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.formats.Messages;
import io.cairn.local.LocalJob;
import io.cairn.servers.KafkaServer;
import io.cairn.testing.SinkContract;
import io.cairn.testing.SourceContract;
import io.cairn.trial.JobTrial;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Against a real broker, by what others write and read. */
@Tag("slow")
class KafkaIT {
  @TempDir static Path directory;
  private static KafkaServer server;
  private static Kafka kafka;
  private static Topics topics;

  record Order(int id, String article) {}

  @BeforeAll
  static void start() throws Exception {
    server = KafkaServer.start(directory);
    kafka = Kafka.at(server.address());
    topics = new Topics(server);
  }

  @AfterAll
  static void stop() throws Exception {
    topics.close();
    server.close();
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(i -> "row " + i).toList();
  }

  @Test
  void sourceGoesBackExactly() throws Exception {
    topics.make("source", 1);
    topics.write("source", numbers(300));

    SourceContract.check(kafka.source("source", Messages.text()).untilNow(), 1_000);
  }

  @Test
  void sinkWritesOnce() throws Exception {
    topics.make("sink", 3);

    SinkContract.check(
        kafka.sink("sink", Messages.text()),
        number -> "row " + number,
        () -> topics.committed("sink"));
  }

  /** A task that is stopped while it reads its marks is interrupted, as in each trial. */
  @Test
  void anInterruptedReaderOfMarksClosesWithoutAnError() throws Exception {
    topics.make("interrupted", 1);
    topics.write("interrupted", numbers(1));
    Logger kafkaLog = (Logger) LoggerFactory.getLogger("org.apache.kafka.clients.consumer");
    ListAppender<ILoggingEvent> logged = new ListAppender<>();
    logged.start();
    kafkaLog.addAppender(logged);
    boolean stillInterrupted;
    try (Consumer<byte[], byte[]> reader = Marks.committedReader(kafka)) {
      reader.assign(List.of(new TopicPartition("interrupted", 0)));
      Faults.until("a message", () -> !reader.poll(Duration.ofMillis(100)).isEmpty());
      Thread.currentThread().interrupt();
    } finally {
      stillInterrupted = Thread.interrupted();
      kafkaLog.detachAppender(logged);
    }

    assertTrue(stillInterrupted);
    assertEquals(
        List.of(), logged.list.stream().filter(line -> line.getLevel() == Level.ERROR).toList());
  }

  /** From topic to topic, in more tasks than there are partitions, while these die. */
  @Test
  void copiesATopicExactly() throws Exception {
    topics.make("in", 4);
    topics.write(
        "in",
        IntStream.range(0, 300).mapToObj(i -> "{\"id\": " + i + ", \"article\": \"a\"}").toList());
    Job copy =
        (job, arguments) ->
            job.source(
                    "orders",
                    5,
                    kafka.source("in", Messages.json(Order.class)).untilNow(),
                    Serializers.records(Order.class))
                .sink(
                    "copies",
                    2,
                    kafka.sink(arguments.text("to"), Messages.json(Order.class)).key(Order::id));

    assertEquals(300, JobTrial.of(copy).outputLike("to", "in").runs(2).check().records());
    Faults.until(
        "the trial", () -> !topics.admin().listTopics().names().get().toString().contains("trial"));
  }

  @Test
  void saysWhichMessageCannotBeRead() throws Exception {
    topics.make("broken", 1);
    topics.make("good", 1);
    topics.write("broken", List.of("{\"id\": 1, \"article\": \"a\"}", "no object", "{\"id\": 2}"));
    TopicInput<Order> orders = kafka.source("broken", Messages.json(Order.class)).untilNow();

    Exception failed = assertThrows(Exception.class, () -> run(orders));
    run(orders.onBadRecord(BadRecordPolicy.skip()));

    assertTrue(failed.getMessage().contains("broken/0: the message at offset 1"), "" + failed);
    assertEquals(2, topics.committed("good").size());
  }

  record Trip(Instant started) {}

  @Test
  void aMessageWithoutATimestampIsABadRecord() throws Exception {
    topics.make("trips", 1);
    topics.make("started", 1);
    topics.write("trips", List.of("{}", "{\"started\": \"2026-03-01T08:00:00Z\"}"));
    TopicInput<Trip> trips = kafka.source("trips", Messages.json(Trip.class)).untilNow();

    Exception failed = assertThrows(Exception.class, () -> runTimed(trips));
    runTimed(trips.onBadRecord(BadRecordPolicy.skip()));

    assertTrue(failed.getMessage().contains("trips/0: the message at offset 0"), "" + failed);
    assertEquals(1, topics.committed("started").size());
  }

  private static void runTimed(TopicInput<Trip> trips) throws Exception {
    LocalJob.run(
        (job, arguments) ->
            job.source("trips", 1, trips, Serializers.records(Trip.class))
                .withWatermarks(Trip::started, Duration.ZERO)
                .sink("out", 1, kafka.sink("started", Messages.json(Trip.class))),
        Map.of());
  }

  private static void run(TopicInput<Order> orders) throws Exception {
    LocalJob.run(
        (job, arguments) -> {
          var read = job.source("orders", 1, orders, Serializers.records(Order.class));
          read.sink("good", 1, kafka.sink("good", Messages.json(Order.class)));
        },
        Map.of());
  }

  @Test
  void saysThatATopicIsMissing() {
    Exception failed =
        assertThrows(
            Exception.class, () -> run(kafka.source("nowhere", Messages.json(Order.class))));

    assertTrue(failed.getMessage().contains("lacks a topic that the job reads"), "" + failed);
  }

  @Test
  void keepsKeyAndHeaders() throws Exception {
    topics.make("headers", 1);
    long now = System.currentTimeMillis();
    var headers = List.of(Map.entry("a", new byte[] {1}), Map.entry("a", new byte[] {2}));
    TopicOutput<String> output =
        kafka
            .sink("elsewhere", Messages.text())
            .changing(
                (text, unused) ->
                    new Message("headers", 0, 0, now, text.getBytes(UTF_8), null, headers));
    LocalJob.run(
        (job, arguments) ->
            job.source(
                    "one",
                    1,
                    () -> new GeneratorSource<>(number -> "k", 1, 0),
                    Serializers.string())
                .sink("out", 1, output),
        Map.of());

    List<Message> read = new CopyOnWriteArrayList<>();
    TopicInput<String> input =
        kafka
            .source("headers", Messages.text())
            .untilNow()
            .reading(
                () ->
                    found -> {
                      read.add(found);
                      return null;
                    });
    LocalJob.run(
        (job, arguments) ->
            job.source("headers", 1, input, Serializers.string())
                .sink("out", 1, kafka.sink("elsewhere", Messages.text())),
        Map.of());

    assertEquals(1, read.size());
    Message first = read.get(0);
    assertEquals("k", first.keyText());
    assertEquals(now, first.millis());
    assertEquals(null, first.value());
    assertEquals(List.of("a", "a"), first.headers().stream().map(Map.Entry::getKey).toList());
    assertEquals(2, first.headers().get(1).getValue()[0]);
  }

  private static LocalJob copying(TopicInput<String> input, String to) throws Exception {
    topics.make(to, 1);
    return LocalJob.start(
        (job, arguments) ->
            job.source("in", 2, input, Serializers.string())
                .sink("out", 1, kafka.sink(to, Messages.text()).atLeastOnce()),
        Map.of());
  }

  private static List<String> readFrom(Start start) throws Exception {
    String to = UUID.randomUUID().toString();
    var input = kafka.source("begin", Messages.text()).group("begin").from(start).untilNow();
    try (LocalJob job = copying(input, to)) {
      job.awaitEnd();
    }
    return topics.committed(to);
  }

  @Test
  void beginsWhereItIsTold() throws Exception {
    topics.make("begin", 1);
    Instant first = Instant.now().minusSeconds(60);
    try (var producer = topics.producer()) {
      for (int i = 0; i < 4; i++) {
        producer.send(new ProducerRecord<>("begin", 0, first.toEpochMilli() + i, "", "" + i)).get();
      }
    }
    var stands = Map.of(new TopicPartition("begin", 0), new OffsetAndMetadata(3));
    topics.admin().alterConsumerGroupOffsets("begin", stands).all().get();

    assertEquals(List.of("3"), readFrom(Start.group()));
    assertEquals(List.of("2", "3"), readFrom(Start.at(first.plusMillis(2))));
    assertEquals(List.of("1", "2", "3"), readFrom(Start.offsets(Map.of("begin-0", 1L))));
    assertEquals(List.of(), readFrom(Start.latest()));
    Exception failed =
        assertThrows(Exception.class, () -> readFrom(Start.offsets(Map.of("0", 1L))));
    assertTrue(failed.getMessage().contains("write TOPIC-PARTITION"), "" + failed);
  }

  @Test
  void readsAllOfTopicsAndPartitionsThatComeLater() throws Exception {
    topics.make("shop-a", 1);
    topics.write("shop-a", List.of("too old"));
    var shops = kafka.source(Pattern.compile("shop-.*"), Messages.text()).from(Start.latest());
    try (LocalJob job = copying(shops.group("shops"), "shops")) {
      Faults.until("the start", () -> topics.readBy("shops") == 1);
      topics.admin().createPartitions(Map.of("shop-a", NewPartitions.increaseTo(3))).all().get();
      topics.make("shop-b", 2);
      topics.write("shop-a", numbers(40).subList(0, 20));
      topics.write("shop-b", numbers(40).subList(20, 40));
      Faults.until("new partitions", () -> topics.readBy("shops") == 41);
      job.drain();
      job.awaitEnd();
    }
    assertEquals(
        numbers(40).stream().sorted().toList(),
        topics.committed("shops").stream().sorted().toList());
  }

  @Test
  void nothingIsLeftToReadBehindTheEndOfATransaction() throws Exception {
    topics.make("paid", 1);
    topics.write(new ProducerRecord<>("paid", "kept".getBytes(UTF_8)), true);
    topics.write(new ProducerRecord<>("paid", "undone".getBytes(UTF_8)), false);
    try (LocalJob job = copying(kafka.source("paid", Messages.text()).group("paid"), "booked")) {
      Faults.until("two transactions", () -> topics.readBy("paid") == 4);
      job.drain();
      job.awaitEnd();
    }
    assertEquals(List.of("kept"), topics.committed("booked"));
  }
}
