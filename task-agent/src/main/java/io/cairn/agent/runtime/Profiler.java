package io.cairn.agent.runtime;

import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.process.diagnostics.StackCounts;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Samples the stacks of operator chains by the wall clock, so that waiting counts like computing.
 * The tasks do nothing for it, so it costs nothing while no profile is taken.
 */
public final class Profiler {
  /**
   * The mean pause between two samples. It varies, so that a periodic task is seen in all phases.
   */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * Reading stacks stops all jobs of the agent. A pause of this many times as long limits that to 5
   * %.
   */
  private static final int PAUSE_FACTOR = 19;

  private Profiler() {}

  /** Samples on the calling thread for the given time, and at least once. */
  public static Diagnostic.Samples sample(List<SampledChain> chains, Duration time, int maxBytes)
      throws InterruptedException {
    ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    long[] ids = chains.stream().flatMapToLong(SampledChain::threadIds).distinct().toArray();
    StackCounts counts = new StackCounts();
    Map<String, Long> taskSamples = new TreeMap<>();
    long end = System.nanoTime() + time.toNanos();
    do {
      long begun = System.nanoTime();
      ThreadInfo[] infos = bean.getThreadInfo(ids, SampledChain.MAX_FRAMES);
      long took = System.nanoTime() - begun;
      Map<Long, ThreadInfo> threads =
          Stream.of(infos)
              .filter(Objects::nonNull)
              .collect(Collectors.toMap(ThreadInfo::getThreadId, info -> info));
      for (SampledChain chain : chains) {
        Optional<StackCounts.Counted> sample = chain.sample(threads);
        if (sample.isPresent()) {
          counts.add(sample.get());
          chain.operators().forEach(operator -> taskSamples.merge(operator, 1L, Long::sum));
        }
      }
      long pause = PAUSE_NANOS / 2 + ThreadLocalRandom.current().nextLong(PAUSE_NANOS);
      TimeUnit.NANOSECONDS.sleep(
          Math.min(end - System.nanoTime(), Math.max(pause, PAUSE_FACTOR * took)));
    } while (end - System.nanoTime() > 0);
    return new Diagnostic.Samples(taskSamples, counts.within(maxBytes));
  }
}
