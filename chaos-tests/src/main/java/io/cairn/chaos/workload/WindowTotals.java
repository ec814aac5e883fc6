package io.cairn.chaos.workload;

import io.cairn.api.Aggregate;
import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Window;
import io.cairn.api.Windows;
import io.cairn.chaos.faults.servers.FaultyKafka;
import io.cairn.chaos.faults.servers.FaultyPostgres;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import java.time.Duration;
import java.time.Instant;

/**
 * A job that counts the events of a Kafka topic by key in tumbling event-time windows. It writes
 * each result to both a PostgreSQL table and a Kafka topic. Late events go to another topic. A
 * result that the table or the topic refuses becomes a dead letter.
 */
public final class WindowTotals implements Job {
  static final Duration WINDOW = Duration.ofSeconds(1);
  static final Duration ALLOWED_DELAY = Duration.ofSeconds(3);

  private static final SideOutput<Event> LATE =
      new SideOutput<>("late", Serializers.records(Event.class));

  /** An input event; {@code at} is its event time in milliseconds. */
  public record Event(long number, String item, long at) {}

  /** The count of the events in a window, and the sum of their {@code number} fields. */
  public record Tally(long events, long total) {}

  /**
   * The result of a window. To test dead letters, the job fills {@code padding} for certain keys,
   * which makes the result too large for the Kafka topic.
   */
  public record Total(String item, long start, long events, long total, String padding) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Kafka kafka = Kafka.at(arguments.text("kafka"));
    Database database =
        Database.at(arguments.text("database")).onBadRecord(BadRecordPolicy.deadLetter());
    String oversized = arguments.text("oversized");
    Stream<Total> totals =
        job.source(
                "events",
                2,
                kafka.source(FaultyKafka.EVENTS, Messages.json(Event.class)),
                Serializers.records(Event.class))
            .withWatermarks(event -> Instant.ofEpochMilli(event.at()), ALLOWED_DELAY)
            .keyBy(Event::item, Serializers.string())
            .window(Windows.tumbling(WINDOW))
            .lateTo(LATE)
            .aggregate(
                "totals",
                2,
                new Tallies(),
                (key, window, tally) -> total(key, window, tally, key.startsWith(oversized)),
                Serializers.records(Total.class));
    totals.sink("table", 2, database.insert(Total.class, FaultyPostgres.TABLE));
    totals.sink(
        "topic",
        2,
        kafka
            .sink(FaultyKafka.RESULTS, Messages.json(Total.class))
            .key(Total::item)
            .deadLettersTo(FaultyKafka.DEAD_LETTERS));
    totals
        .side(LATE)
        .sink("late-events", 1, kafka.sink(FaultyKafka.LATE, Messages.json(Event.class)));
  }

  private static Total total(String key, Window window, Tally tally, boolean oversized) {
    String padding = oversized ? "x".repeat(FaultyKafka.MAX_MESSAGE_BYTES) : "";
    return new Total(key, window.start().toEpochMilli(), tally.events(), tally.total(), padding);
  }

  private static final class Tallies implements Aggregate<Event, Tally, Tally> {
    @Override
    public Tally begin() {
      return new Tally(0, 0);
    }

    @Override
    public Tally add(Tally known, Event event) {
      return new Tally(known.events() + 1, known.total() + event.number());
    }

    @Override
    public Tally merge(Tally one, Tally other) {
      return new Tally(one.events() + other.events(), one.total() + other.total());
    }

    @Override
    public Tally result(Tally known) {
      return known;
    }

    @Override
    public Serializer<Tally> serializer() {
      return Serializers.records(Tally.class);
    }
  }
}
