package io.cairn.benchmarks.nexmark;

import com.sun.management.OperatingSystemMXBean;
import io.cairn.api.Job;
import io.cairn.benchmarks.report.Worker;
import io.cairn.examples.nexmark.Events;
import io.cairn.local.LocalJob;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;

/**
 * A {@link Worker} that runs a Nexmark query with a checkpoint every second. A request is {@code
 * QUERY EVENTS}. If the word {@code long} follows, the query uses the long form of the job API. The
 * answer is the number of events per second of processor time.
 */
public final class NexmarkWorker {
  /** How many events happen in a second of event time. */
  private static final long PER_SECOND = 100_000;

  private NexmarkWorker() {}

  public static void main(String[] args) throws Exception {
    Worker.serve(request -> measure(request.split(" ", -1)));
  }

  private static double measure(String[] request) throws Exception {
    long events = Long.parseLong(request[1]);
    int query = Integer.parseInt(request[0]);
    Events input = new Events(PER_SECOND);
    Job job =
        request.length > 2
            ? CairnNexmark.longForm(query, events, input)
            : CairnNexmark.job(query, events, input);
    var process = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long before = process.getProcessCpuTime();
    LocalJob.run(job, Map.of(), Duration.ofSeconds(1));
    return events * 1e9 / (process.getProcessCpuTime() - before);
  }
}
