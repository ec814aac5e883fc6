package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.OperatingSystemMXBean;
import io.cairn.chaos.pages.PlayedCluster;
import io.cairn.chaos.pages.Plays;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.localcluster.Await;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A page that somebody leaves open, with 300 jobs that change: what it holds, and what it costs the
 * coordinators, does not grow. For {@code -Dcairn.minutes=60} an hour, else for three minutes.
 */
@Timeout(value = 90, unit = TimeUnit.MINUTES)
@Tag("full")
class DashboardForLongIT {
  private static final Duration LONG = Duration.ofMinutes(Integer.getInteger("cairn.minutes", 3));

  /** Looks in each of the two halves that are compared. */
  private static final int LOOKS = 6;

  /** Code is compiled, caches are filled. */
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  /** Of what the page holds; what comes and goes differs by less from look to look. */
  private static final double MORE_HELD = 1.25;

  /** Of processor time, which others on the machine disturb. */
  private static final double MORE_WORK = 1.6;

  private static final int OPENINGS = 15;
  private static final Duration CALM_FOR = Duration.ofMillis(300);
  private static final double CALM_LOAD = 0.25;

  /** What was there after a time, and the processor time since the look before. */
  private record Look(long bytes, long nodes, double cores) {}

  /** Processor time of the threads that answer pages; those that have ended count too. */
  private static final class Work {
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Map<Long, Long> nanos = new HashMap<>();

    long nanos() {
      for (long id : threads.getAllThreadIds()) {
        var thread = threads.getThreadInfo(id);
        if (thread != null && thread.getThreadName().startsWith("admin")) {
          nanos.merge(id, threads.getThreadCpuTime(id), Math::max);
        }
      }
      return nanos.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  private static Look look(Browser browser, Work work, Duration after) throws Exception {
    long begun = System.nanoTime();
    long before = work.nanos();
    long until = begun + after.toNanos();
    Await.until(after.multipliedBy(2), () -> System.nanoTime() > until, () -> "time passes");
    double cores = (double) (work.nanos() - before) / (System.nanoTime() - begun);
    Browser.Held held = browser.held();
    return new Look(held.bytes(), held.nodes(), cores);
  }

  private static double median(List<Look> looks, java.util.function.ToDoubleFunction<Look> metric) {
    return looks.stream().mapToDouble(metric).sorted().skip(looks.size() / 2).findFirst().orElse(0);
  }

  /** A look may include an answer that the page is just reading, which has about a megabyte. */
  private static double leastBytes(List<Look> looks) {
    return looks.stream().mapToDouble(Look::bytes).min().orElseThrow();
  }

  @Test
  void neitherThePageNorItsCostGrows() throws Exception {
    Browser.assumeInstalled();
    try (PlayedCluster cluster = Plays.MANY_JOBS.start();
        Browser browser = Browser.start()) {
      browser.open(cluster.url("c1"));
      browser.awaitRow("tenant-001", "RUNNING");
      browser.click("Show all 300");
      browser.awaitRow("tenant-299", "RUNNING");
      Work work = new Work();
      var unused = look(browser, work, WARM_UP);
      List<Look> looks = new ArrayList<>();
      for (int i = 0; i < 2 * LOOKS; i++) {
        looks.add(look(browser, work, LONG.dividedBy(2 * LOOKS)));
      }
      System.out.println("left open for " + LONG + ": " + looks);
      List<Look> first = looks.subList(0, LOOKS);
      List<Look> second = looks.subList(LOOKS, 2 * LOOKS);
      assertGrowsLess(MORE_HELD, leastBytes(first), leastBytes(second));
      assertGrowsLess(MORE_HELD, median(first, Look::nodes), median(second, Look::nodes));
      assertGrowsLess(MORE_WORK, median(first, Look::cores), median(second, Look::cores));
    }
  }

  private static void assertGrowsLess(double times, double before, double after) {
    assertTrue(after <= times * before, "it was " + before + ", and is " + after);
  }

  private static double opening(
      Browser browser, PlayedCluster cluster, String page, Runnable between) {
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < OPENINGS; i++) {
      long newest = cluster.state().job(new JobId(7)).newestCompleted().value();
      millis.add(browser.millisToOpen(cluster.url("c1") + page.formatted(newest), between));
    }
    millis.sort(null);
    return millis.get(OPENINGS / 2);
  }

  /**
   * A browser ends the process of the page before and starts a spare one, on the cores that it
   * shares with the cluster here. On a machine that stays busy the metric is taken all the same.
   */
  private static void awaitCalm() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    var unused = system.getCpuLoad(); // each answer is about the time since the one before
    int looks = 0;
    do {
      LockSupport.parkNanos(CALM_FOR.toNanos());
    } while (system.getCpuLoad() > CALM_LOAD && ++looks < LOOKS);
  }

  /** Measurements for people to read. A test on a busy machine cannot assert them. */
  @Test
  void pagesAreThereSoon() throws Exception {
    Browser.assumeInstalled();
    try (PlayedCluster cluster = Plays.MANY_JOBS.start();
        Browser browser = Browser.start()) {
      browser.noteOpenings();
      for (String page : List.of("#/", "#/jobs/7", "#/jobs/7/checkpoints/%d", "#/members")) {
        System.out.printf(
            "%s is there after %.0f ms, and right behind another page after %.0f (p50)%n",
            page,
            opening(browser, cluster, page, DashboardForLongIT::awaitCalm),
            opening(browser, cluster, page, () -> {}));
      }
      browser.open(cluster.url("c1"));
      browser.click("Show all 300");
      List<Long> millis = new ArrayList<>();
      for (int i = 0; i < OPENINGS; i++) {
        browser.awaitRow("tenant-%03d".formatted(i + 1), "RUNNING");
        long begun = System.nanoTime();
        browser.awaitRow(cluster.fail(i), "RESTARTING");
        millis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
      }
      millis.sort(null);
      System.out.println("a job that fails is shown so after these milliseconds: " + millis);
      assertEquals(List.of(), browser.complaints());
    }
  }
}
