package io.cairn.connect;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.Source;
import io.cairn.api.ValueState;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import io.cairn.formats.JsonLines;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import io.cairn.kafka.TopicOutput;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Reads numbers with one connector, counts them by key, and writes lines {@code NUMBER COUNT
 * VERSION} with another. The argument {@code place} names its topics, tables and directories.
 */
public final class LifecycleJob implements Job {
  static final int KEYS = 7;

  record Input(long id) {}

  record Line(long id, String text) {}

  /** The shipped sources, each with the class that implements it. */
  enum From {
    KAFKA("TopicSource"),
    DIRECTORY("FileSource"),
    LOG("TailSource"),
    GENERATOR("GeneratorSource"),
    DEBEZIUM("ConnectSource");

    final String implementation;

    From(String implementation) {
      this.implementation = implementation;
    }
  }

  /** The shipped sinks, each with the class that implements it or its outbox's store. */
  enum To {
    KAFKA("TopicStore"),
    KAFKA_AT_LEAST_ONCE("DirectSink"),
    FILES("TransactionalFileSink"),
    INSERTS("TableStore"),
    UPSERTS("TableStore"),
    DEBEZIUM("ConnectStore");

    final String implementation;

    To(String implementation) {
      this.implementation = implementation;
    }
  }

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String version = arguments.text("version");
    job.source("in", 2, source(arguments), Input.class)
        .keyBy(input -> input.id() % KEYS, Serializers.longs())
        .process("count", 2, () -> new Counting(version), Serializers.records(Line.class))
        .sink("out", 2, sink(arguments));
  }

  private static Supplier<Source<Input>> source(JobArguments arguments) {
    String place = arguments.text("place") + "_in";
    URI files = arguments.location("files").resolve(place + "/");
    JsonLines<Input> json = JsonLines.of(Input.class);
    return switch (From.valueOf(arguments.text("from"))) {
      case KAFKA -> Kafka.at(arguments.text("kafka")).source(place, Messages.json(Input.class));
      case DIRECTORY -> FileSource.records(files, json).watch(Duration.ofMillis(100));
      case LOG -> FileSource.records(files.resolve("app.log"), json).tail();
      case GENERATOR -> Generator.of(Input::new, Input.class).ratePerSecond(40);
      case DEBEZIUM -> ChangesJob.rowsOf(arguments.text("database"), place).source(Input.class);
    };
  }

  private static Supplier<Sink<Line>> sink(JobArguments arguments) {
    String place = arguments.text("place") + "_out";
    URI files = arguments.location("files").resolve(place + "/");
    return switch (To.valueOf(arguments.text("to"))) {
      case KAFKA -> topic(arguments, place);
      case KAFKA_AT_LEAST_ONCE -> topic(arguments, place).atLeastOnce();
      case FILES -> () -> new TransactionalFileSink<>(files, Line::text);
      case INSERTS -> Database.at(arguments.text("database")).insert(Line.class, place);
      case UPSERTS -> Database.at(arguments.text("database")).upsert(Line.class, place, "id");
      case DEBEZIUM -> CopiesJob.copies(arguments.text("database")).sink(Line.class, place, "id");
    };
  }

  private static TopicOutput<Line> topic(JobArguments arguments, String topic) {
    return Kafka.at(arguments.text("kafka")).sink(topic, Messages.json(Line.class));
  }

  private static final class Counting implements KeyedOperator<Long, Input, Line> {
    private final String version;
    private ValueState<Long> count;

    Counting(String version) {
      this.version = version;
    }

    @Override
    public void open(KeyedContext context) {
      count = context.value("count", Serializers.longs());
    }

    @Override
    public void process(Long key, Input input, Output<Line> out) throws Exception {
      long now = count.getOr(0L) + 1;
      count.put(now);
      out.emit(new Line(input.id(), input.id() + " " + now + " " + version));
    }
  }
}
