package io.cairn.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.JobArguments;
import io.cairn.api.Sink;
import io.cairn.api.Stream;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;
import io.cairn.kafka.Kafka;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The counted job as agents run it, with the shipped sinks. It reads its conditions from a file.
 */
public final class DeployedCountedJob extends CountedJob {
  static final String CONDITIONS = "conditions";
  private static final long CALL_MILLIS = 300;

  record Line(String text) {}

  @Override
  protected Conditions conditions(JobArguments arguments) {
    try {
      String[] parts =
          Files.readString(Path.of(arguments.text("directory"), CONDITIONS)).split(",", -1);
      return new Conditions(
          Integer.parseInt(parts[0]),
          Boolean.parseBoolean(parts[1]),
          Integer.parseInt(parts[2]),
          Integer.parseInt(parts[3]),
          parts[4]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the content of the file that {@link #conditions} reads. */
  static String textOf(Conditions now) {
    return "%d,%s,%d,%d,%s"
        .formatted(now.input(), now.complete(), now.failing(), now.hanging(), now.unreachable());
  }

  @Override
  protected void addSink(Stream<String> lines, Version.Node node, JobArguments arguments) {
    String id = node.id();
    String place = arguments.text("prefix") + id;
    URI files = Path.of(arguments.text("directory"), id).toUri();
    Supplier<Sink<Line>> sink =
        switch (node.kind()) {
          case TABLE -> Database.at(arguments.text(id + "-database")).insert(Line.class, place);
          case TOPIC ->
              Kafka.at(arguments.text(id + "-kafka"))
                  .sink(
                      place,
                      Messages.of(
                          bytes -> new Line(new String(bytes, UTF_8)),
                          line -> line.text().getBytes(UTF_8)));
          default -> () -> new TransactionalFileSink<>(files, Line::text);
        };
    lines.map(Line::new, Line.class).rebalance().sink(id, node.parallelism(), sink);
  }

  @Override
  protected <T> CompletableFuture<T> call(T record) {
    return new CompletableFuture<T>().completeOnTimeout(record, CALL_MILLIS, TimeUnit.MILLISECONDS);
  }
}
