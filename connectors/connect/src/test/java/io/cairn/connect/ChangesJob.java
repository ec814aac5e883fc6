package io.cairn.connect;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.api.files.TransactionalFileSink;

/** Reads the changes of the table {@code orders} by Debezium. Each becomes a line of the output. */
public final class ChangesJob implements Job {
  record Order(int id, String article) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Connector changes = rowsOf(arguments.text("database"), "orders");
    Stream<Order> orders =
        job.source("orders", 1, changes.source(Order.class), Serializers.records(Order.class));
    orders.sink(
        "lines",
        1,
        () -> new TransactionalFileSink<>(arguments.location("output"), order -> "" + order.id()));
  }

  static Connector rowsOf(String database, String table) {
    return Connector.of("io.debezium.connector.postgresql.PostgresConnector")
        .set("database.hostname", "127.0.0.1")
        .set("database.port", database.replaceFirst(".*:(\\d+)/.*", "$1"))
        .set("database.user", "cairn")
        .set("database.dbname", "postgres")
        .set("topic.prefix", "shop")
        .set("plugin.name", "pgoutput")
        .set("table.include.list", "public." + table)
        .set("publication.autocreate.mode", "filtered")
        .set("status.update.interval.ms", "100")
        .set("poll.interval.ms", "20")
        .set("retriable.restart.connector.wait.ms", "100")
        .set("slot.retry.delay.ms", "1000")
        .set("transforms", "row")
        .set("transforms.row.type", "io.debezium.transforms.ExtractNewRecordState");
  }
}
