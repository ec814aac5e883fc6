package org.example;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.FileSource;
import io.cairn.api.files.TransactionalFileSink;
import java.net.URI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sums lines of an account and an amount, logs each line, and fails at an amount that is no number.
 * The class is outside Cairn's packages, so that its messages count as those of a job.
 */
public final class Wallet implements Job {
  private static final Logger log = LoggerFactory.getLogger(Wallet.class);

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    String prefix = arguments.text("prefix", "");
    job.source("payments", FileSource.lines(arguments.location("input")).watch())
        .keyBy(line -> line.substring(0, line.indexOf(',')), String.class)
        .mapWithState(
            "ledger",
            Long.class,
            (line, balance) -> {
              balance.put(balance.getOr(0L) + cents(line));
              return line + "," + balance.get();
            },
            String.class)
        .sink("balances", () -> new TransactionalFileSink<>(output, line -> prefix + line));
  }

  private static long cents(String line) {
    log.info("booking {}", line);
    return Long.parseLong(line.substring(line.indexOf(',') + 1));
  }
}
