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
 * The main class of a {@link Worker} process that runs Nexmark queries, with a checkpoint every
 * second.
 *
 * <p>A request has the form {@code QUERY EVENTS}, which gives the query's number and the number of
 * events. If the request ends with the additional word {@code long}, the query is built with the
 * long form of the job API, in which each step is an explicit operator. The answer is the number of
 * events processed per second of processor time.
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
