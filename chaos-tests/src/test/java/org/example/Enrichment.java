package org.example;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Spends nearly all its time in one method, which stands for a call to a slow service. */
public final class Enrichment implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    job.source("orders", FileSource.lines(arguments.location("input")).watch())
        .map(Enrichment::lookUpCustomer, String.class)
        .sink("enriched", () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static String lookUpCustomer(String order) {
    LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    return order;
  }
}
