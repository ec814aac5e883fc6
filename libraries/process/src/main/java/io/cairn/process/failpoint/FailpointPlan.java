package io.cairn.process.failpoint;

import io.cairn.process.ExitCode;
import io.cairn.process.LastLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Assigns actions to <i>failpoints</i>, which are the named places in the code at which a test can
 * inject a fault. A <i>hit</i> occurs each time a thread reaches a failpoint. A plan is written
 * like {@code after-local:halt@2,before-ack:pause=500,before-pending:count}. The actions are:
 *
 * <ul>
 *   <li>{@code halt} ends the process as abruptly as SIGKILL, with exit code 71.
 *   <li>{@code pause=MILLIS} waits for the given time.
 *   <li>{@code hold=FILE} waits until the file exists, but no longer than two minutes.
 *   <li>{@code throw} throws a {@link FailpointException}.
 *   <li>{@code count} only counts the hit.
 * </ul>
 *
 * <p>An action normally runs at every hit. With the suffix {@code @N}, it runs only at the Nth hit.
 * Every action except {@code count} prints a line on standard error, so that a test harness can see
 * that it ran. This class is thread-safe.
 */
public final class FailpointPlan {
  /** The system property that holds a plan to apply from the start of a process. */
  public static final String PROPERTY = "cairn.failpoints";

  private static final long HOLD_MILLIS = 120_000;
  private static final long POLL_MILLIS = 10;
  private static final Path NOWHERE = Path.of("");

  enum Kind {
    HALT,
    PAUSE,
    HOLD,
    THROW,
    COUNT
  }

  /** One action of the plan. If {@code nth} is 0, the action runs at every hit. */
  record Action(Kind kind, long pauseMillis, long nth, Path until) {}

  private final Map<Failpoint, List<Action>> actions;
  private final Map<Failpoint, AtomicLong> hits = new EnumMap<>(Failpoint.class);
  private final CountDownLatch released = new CountDownLatch(1);
  private final IntConsumer halt;
  private final Consumer<Failpoint> observer;

  private FailpointPlan(
      Map<Failpoint, List<Action>> actions, IntConsumer halt, Consumer<Failpoint> observer) {
    this.actions = actions;
    this.halt = halt;
    this.observer = observer;
    for (Failpoint failpoint : Failpoint.values()) {
      hits.put(failpoint, new AtomicLong());
    }
  }

  /**
   * Parses a plan.
   *
   * @throws IllegalArgumentException if the plan names an unknown failpoint or action
   */
  public static FailpointPlan parse(String text) {
    return parse(text, code -> Runtime.getRuntime().halt(code));
  }

  static FailpointPlan parse(String text, IntConsumer halt) {
    Map<Failpoint, List<Action>> actions = new EnumMap<>(Failpoint.class);
    for (String entry : text.split(",", -1)) {
      int colon = entry.indexOf(':');
      if (colon < 0) {
        throw new IllegalArgumentException("failpoint plan: '" + entry + "' lacks ':action'");
      }
      Failpoint failpoint = byName(entry.substring(0, colon).strip());
      actions
          .computeIfAbsent(failpoint, f -> new ArrayList<>())
          .add(action(entry.substring(colon + 1).strip()));
    }
    return new FailpointPlan(actions, halt, at -> {});
  }

  /**
   * Returns a plan that only calls an observer at every failpoint. The observer runs on the thread
   * that reached the failpoint, and its exceptions propagate. The simulator uses this.
   */
  public static FailpointPlan observed(Consumer<Failpoint> observer) {
    return new FailpointPlan(Map.of(), code -> {}, observer);
  }

  void reached(Failpoint at) {
    long hit = counter(at).incrementAndGet();
    observer.accept(at);
    for (Action action : actions.getOrDefault(at, List.of())) {
      if (action.nth() == 0 || action.nth() == hit) {
        act(at, action, hit);
      }
    }
  }

  long hits(Failpoint at) {
    return counter(at).get();
  }

  void release() {
    released.countDown();
  }

  private void act(Failpoint at, Action action, long hit) {
    if (action.kind() == Kind.COUNT) {
      return;
    }
    LastLine.print("failpoint " + at.kebab() + " hit " + hit + ": " + action.kind());
    switch (action.kind()) {
      case HALT -> halt.accept(ExitCode.FAILPOINT);
      case PAUSE -> pause(action.pauseMillis());
      case HOLD -> hold(action.until());
      case THROW -> throw new FailpointException(at);
      case COUNT -> {}
    }
  }

  private void pause(long millis) {
    try {
      boolean disarmed = released.await(millis, TimeUnit.MILLISECONDS);
      if (disarmed) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until the file exists. The time limit keeps the thread from hanging forever if a test
   * forgets to create the file.
   */
  private void hold(Path until) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS);
    while (!Files.exists(until)
        && released.getCount() > 0
        && !Thread.currentThread().isInterrupted()
        && System.nanoTime() < deadline) {
      pause(POLL_MILLIS);
    }
  }

  private AtomicLong counter(Failpoint at) {
    return hits.getOrDefault(at, new AtomicLong());
  }

  private static Failpoint byName(String name) {
    return Arrays.stream(Failpoint.values())
        .filter(f -> f.kebab().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "failpoint plan: no failpoint '"
                        + name
                        + "'; the failpoints are "
                        + Arrays.stream(Failpoint.values()).map(Failpoint::kebab).toList()));
  }

  private static Action action(String text) {
    int at = text.indexOf('@');
    String verb = at < 0 ? text : text.substring(0, at);
    try {
      long nth = at < 0 ? 0 : Long.parseLong(text.substring(at + 1));
      if (verb.startsWith("pause=")) {
        long millis = Long.parseLong(verb.substring("pause=".length()));
        return new Action(Kind.PAUSE, millis, nth, NOWHERE);
      }
      if (verb.startsWith("hold=")) {
        return new Action(Kind.HOLD, 0, nth, Path.of(verb.substring("hold=".length())));
      }
      return switch (verb) {
        case "halt" -> new Action(Kind.HALT, 0, nth, NOWHERE);
        case "throw" -> new Action(Kind.THROW, 0, nth, NOWHERE);
        case "count" -> new Action(Kind.COUNT, 0, nth, NOWHERE);
        default ->
            throw new IllegalArgumentException(
                "failpoint plan: no action '"
                    + verb
                    + "'; use halt, pause=MILLIS, hold=FILE, throw or"
                    + " count");
      };
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("failpoint plan: '" + text + "' has a bad number", e);
    }
  }
}
