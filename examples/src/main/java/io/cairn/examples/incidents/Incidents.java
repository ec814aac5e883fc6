package io.cairn.examples.incidents;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import java.nio.file.Path;

/**
 * An example of a job with its own source and sink. It follows a log whose lines begin with the
 * name of a service, and looks up the team of that service. It writes the lines to a directory that
 * another program watches.
 *
 * <p>All arguments are local paths. {@code log} is the log file, {@code teams} is a CSV file with
 * the columns of {@link WithTeam.Service}, and {@code outbox} is the directory.
 */
public final class Incidents implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    Path log = Path.of(arguments.text("log"));
    Path teams = Path.of(arguments.text("teams"));
    Path outbox = Path.of(arguments.text("outbox"));
    job.keepParallelism("log"); // two tasks would each read every line
    job.source("log", () -> new LogTail(log), String.class)
        .process("teams", () -> new WithTeam(teams), String.class)
        .sink("outbox", () -> new PreparedFileSink(outbox));
  }
}
