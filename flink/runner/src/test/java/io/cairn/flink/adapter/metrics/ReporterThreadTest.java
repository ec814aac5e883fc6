package io.cairn.flink.adapter.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.MetricConfig;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.SimpleCounter;
import org.apache.flink.metrics.reporter.MetricReporter;
import org.apache.flink.metrics.reporter.Scheduled;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ReporterThreadTest {
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  private final Configuration settings = new Configuration();
  private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
  private final AtomicInteger failingStarts = new AtomicInteger();
  private final ReporterThread thread =
      new ReporterThread(
          new ReporterSettings("own", settings),
          () -> Optional.of(new OpenReporter(properties -> new Reporter(), settings, ".")),
          heard::add);

  private final class Reporter implements MetricReporter, Scheduled {
    private int reports;

    @Override
    public void open(MetricConfig config) {
      if (failingStarts.getAndDecrement() > 0) {
        throw new NoClassDefFoundError("Client");
      }
    }

    @Override
    public void notifyOfAddedMetric(Metric metric, String name, MetricGroup group) {
      heard.add("+" + name + group.getAllVariables().getOrDefault("<team>", ""));
      if (name.equals("blocking")) {
        unblocked.join();
      }
    }

    @Override
    public void notifyOfRemovedMetric(Metric metric, String name, MetricGroup group) {
      heard.add("-" + name);
    }

    @Override
    public void report() {
      if (++reports < 3) {
        throw new IllegalStateException("away");
      } else if (reports == 3) {
        heard.add("reported");
      }
    }

    @Override
    public void close() {}
  }

  private static Registration metric(String name) {
    return new Registration(
        new SimpleCounter(), name, UnregisteredMetricGroups.createUnregisteredTaskMetricGroup());
  }

  private void expect(String... patterns) throws InterruptedException {
    for (String pattern : patterns) {
      assertLinesMatch(List.of(pattern), List.of(String.valueOf(heard.poll(1, TimeUnit.MINUTES))));
    }
  }

  @BeforeEach
  void reportRarely() {
    settings.setString("interval", "1 h");
  }

  @AfterEach
  void close() {
    unblocked.complete(null);
    thread.beginClose();
    thread.awaitClosed(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
  }

  @Test
  void aReporterThatStartsLateGetsItsFilteredMetricsWithItsVariables() throws Exception {
    settings.setString("filter.excludes", "*:noise");
    settings.setString("scope.variables.additional", "team:Shop");
    failingStarts.set(1);
    thread.changed(metric("noise"), true);
    thread.changed(metric("sales"), true);
    thread.start();
    expect(".*'own' cannot start.*NoClassDefFoundError: Client", "+salesShop");
  }

  @Test
  void aReporterThatFailsCausesOneWarningAndIsCalledAgain() throws Exception {
    settings.setString("interval", "1 ms");
    thread.start();
    expect(".*'own' cannot report.*away", "reported");
  }

  @Test
  void aBlockedReporterCausesAWarningAndKeepsNoRemovedMetric() throws Exception {
    Registration blocking = metric("blocking");
    thread.start();
    thread.changed(blocking, true);
    expect("+blocking");
    thread.check(System.nanoTime());
    assertEquals(List.of(), List.copyOf(heard));
    thread.check(System.nanoTime() + 2 * ReporterThread.BLOCKED_AFTER.toNanos());
    expect(".*'own' is blocked.*");

    Registration passing = metric("passing");
    thread.changed(passing, true);
    thread.changed(passing, false);
    thread.changed(blocking, false);
    unblocked.complete(null);
    expect("-blocking");
  }
}
