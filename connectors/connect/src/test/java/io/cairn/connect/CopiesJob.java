package io.cairn.connect;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.connect.ChangesJob.Order;

/** Writes orders with the ids 1, 2, 3… to the table {@code copies} by Debezium's JDBC sink. */
public final class CopiesJob implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    job.source(
            "orders",
            1,
            () -> new GeneratorSource<>(n -> new Order((int) n + 1, "Maß " + (n + 1)), 0, 20),
            Serializers.records(Order.class))
        .sink("copies", 1, copies(arguments.text("database")).sink(Order.class, "copies", "id"));
  }

  static Connector copies(String database) {
    return Connector.of("io.debezium.connector.jdbc.JdbcSinkConnector")
        .set("connection.url", database)
        .set("connection.username", "cairn")
        .set("connection.password", "none")
        .set("insert.mode", "upsert")
        .set("primary.key.mode", "record_key");
  }
}
