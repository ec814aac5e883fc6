package io.cairn.kafka;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Serializers;
import io.cairn.api.Stream;
import io.cairn.formats.Messages;
import io.cairn.jdbc.Database;

/**
 * Copies the topic {@code in} to {@code out}, and to the table {@code copies}; the arguments {@code
 * kafka} and {@code database} say where. It speaks TLS to Kafka, and logs in.
 */
public final class CopyJob implements Job {
  /** A row of the table. */
  record Copied(String text) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Kafka kafka =
        Kafka.at(arguments.text("kafka"))
            .login("cairn", arguments.secret("password"))
            .property("ssl.truststore.location", arguments.text("trusted"))
            .property("ssl.truststore.password", arguments.secret("password"));
    Stream<String> same =
        job.source("in", 2, kafka.source("in", Messages.text()).group("copy"), Serializers.string())
            .keyBy(text -> text, Serializers.string())
            .process("same", 2, Same::new, Serializers.string());
    same.sink("out", 2, kafka.sink("out", Messages.text()).key(text -> text));
    same.process(
            "rows",
            2,
            () -> (text, out) -> out.emit(new Copied(text)),
            Serializers.records(Copied.class))
        .sink("table", 2, Database.at(arguments.text("database")).insert(Copied.class, "copies"));
  }
}
