package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * A log filter that lets the classes in a job's jar log at INFO, while the libraries of the
 * surrounding process stay at WARN. It recognizes the job's classes by their class loader, so their
 * package and logger names do not matter. An explicitly configured level takes precedence. This
 * class is thread-safe.
 */
final class JobLoggers extends TurboFilter {
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final Level shown = shownLevel();
  private final ConnectorLines connectors = new ConnectorLines(System::nanoTime);

  /**
   * For each job, the cached level of each logger, by logger name. The level OFF marks a logger
   * that does not belong to the job.
   */
  private final Map<JobCodeLoader, Map<String, Level>> known = new WeakHashMap<>();

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] params,
      @Nullable Throwable thrown) {
    if (!level.isGreaterOrEqual(shown) && !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL; // The line would be dropped whether or not it is from a job.
    }
    JobCodeLoader job = JobCodeLoader.ofThisThread();
    Level from = job == null ? Level.OFF : levelOf(logger, job);
    if (job == null || from == Level.OFF) {
      return FilterReply.NEUTRAL;
    }
    // Who has set the level of a logger wants all its lines.
    boolean passes =
        level.isGreaterOrEqual(from)
            && (isSet(logger) || connectors.passes(job.jobId(), logger.getName(), level, format));
    return passes ? FilterReply.ACCEPT : FilterReply.DENY;
  }

  private Level levelOf(Logger logger, JobCodeLoader job) {
    Map<String, Level> ofJob;
    synchronized (known) {
      ofJob = known.computeIfAbsent(job, unused -> new ConcurrentHashMap<>());
    }
    Level from = ofJob.get(logger.getName());
    if (from == null) {
      from = !isCalledBy(job) ? Level.OFF : isSet(logger) ? logger.getEffectiveLevel() : shown;
      ofJob.put(logger.getName(), from);
    }
    return from;
  }

  /**
   * Returns whether the class that made the logging call belongs to the job. That class is found by
   * skipping the stack frames of the logging code.
   */
  private static boolean isCalledBy(JobCodeLoader job) {
    return STACK.walk(
        frames ->
            frames
                .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(caller -> !isLogging(caller.getName()))
                .findFirst()
                .filter(
                    caller ->
                        caller.getClassLoader() instanceof JobCodeLoader code
                            && code.jobId() == job.jobId())
                .isPresent());
  }

  private static boolean isLogging(String name) {
    return name.startsWith("org.slf4j.")
        || name.startsWith("ch.qos.logback.")
        || name.startsWith("java.util.logging.")
        || name.startsWith(JobLoggers.class.getPackageName() + ".");
  }

  /** Returns whether a level is configured for the logger or any ancestor other than the root. */
  private static boolean isSet(Logger logger) {
    LoggerContext context = logger.getLoggerContext();
    String name = logger.getName();
    while (!name.isEmpty()) {
      Logger at = context.exists(name);
      if (at != null && at.getLevel() != null) {
        return true;
      }
      name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
    return false;
  }

  /** Returns the lowest level at which a job's classes log. */
  static Level shownLevel() {
    return LogSetup.level("cairn.log.jobs", Level.INFO);
  }
}
