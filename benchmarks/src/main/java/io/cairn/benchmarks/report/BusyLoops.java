package io.cairn.benchmarks.report;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Overloads the machine with fifty processes that only compute. Linux divides processor time
 * equally among process sessions. Each loop therefore runs in its own session, where it gets as
 * much time as a coordinator. This class is not thread-safe.
 */
public final class BusyLoops implements AutoCloseable {
  private static final int LOOPS = 50;
  private static final Duration STOP_BOUND = Duration.ofMinutes(1);

  private final List<ChildProcess> loops = new ArrayList<>();

  private BusyLoops() {}

  /**
   * Starts the loops.
   *
   * @param bound the time after which they end by themselves, even if this process was killed
   * @param log the file for their output
   */
  public static BusyLoops start(Duration bound, Path log) throws IOException {
    return start(LOOPS, loop(List.of(), bound).inOwnSession(), log);
  }

  /**
   * Starts some loops in this process's session, where their priority counts against that of other
   * threads.
   *
   * @param launcher the words before the command of each loop, such as {@code nice}
   */
  public static BusyLoops beside(int count, List<String> launcher, Duration bound, Path log)
      throws IOException {
    return start(count, loop(launcher, bound), log);
  }

  private static Launch loop(List<String> launcher, Duration bound) {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of("timeout", "" + bound.toSeconds(), "sh", "-c", "while :; do :; done"));
    return Launch.of(command.toArray(String[]::new));
  }

  private static BusyLoops start(int count, Launch loop, Path log) throws IOException {
    BusyLoops busy = new BusyLoops();
    try {
      for (int i = 0; i < count; i++) {
        busy.loops.add(loop.startUnread("busy", log));
      }
    } catch (IOException | RuntimeException e) {
      busy.close();
      throw e;
    }
    return busy;
  }

  @Override
  public void close() {
    loops.forEach(ChildProcess::terminate);
    loops.forEach(loop -> loop.stop(STOP_BOUND));
  }
}
