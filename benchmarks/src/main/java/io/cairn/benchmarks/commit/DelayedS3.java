package io.cairn.benchmarks.commit;

import io.cairn.servers.MemoryS3;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.DoubleAdder;

/** An S3 server in this process that answers as late as AWS does, and adds up the bill. */
final class DelayedS3 implements Closeable {
  /** The 99th percentile of the standard normal distribution. */
  private static final double P99 = 2.326;

  /**
   * The delays were measured within us-east-1 (github.com/sirupsen/napkin-math, pull request 39),
   * except that of a deletion, which is an estimate. The prices are those of docs/s3.md.
   */
  private enum Request {
    PUT(30, 88, 5),
    GET(26, 73, 0.4),
    HEAD(10, 28, 0.4),
    LIST(24, 46, 5),
    DELETE(20, 60, 0);

    private final double medianMillis;
    private final double p99Millis;
    private final double dollarsPerMillion;

    Request(double medianMillis, double p99Millis, double dollarsPerMillion) {
      this.medianMillis = medianMillis;
      this.p99Millis = p99Millis;
      this.dollarsPerMillion = dollarsPerMillion;
    }

    static Request of(String line) {
      if (line.startsWith("POST")) {
        return line.startsWith("POST ?delete") ? DELETE : PUT;
      }
      return line.startsWith("GET ?") ? LIST : valueOf(line.substring(0, line.indexOf(' ')));
    }

    /** Draws from a log-normal distribution. */
    Duration delay() {
      double spread =
          Math.pow(p99Millis / medianMillis, ThreadLocalRandom.current().nextGaussian() / P99);
      return Duration.ofMillis(Math.round(medianMillis * spread));
    }
  }

  private final MemoryS3 server;
  private final DoubleAdder dollars = new DoubleAdder();

  DelayedS3() throws IOException {
    server = MemoryS3.start();
    server.faults(
        line -> {
          Request request = Request.of(line);
          dollars.add(request.dollarsPerMillion / 1e6);
          return MemoryS3.Fault.slow(request.delay());
        });
  }

  Map<String, String> client() {
    return server.client();
  }

  /** Returns the price of all requests so far. */
  double dollars() {
    return dollars.sum();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
