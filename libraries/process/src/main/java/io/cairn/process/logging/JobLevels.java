package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.LoggerFactory;

/**
 * Sets the log level of a job's own Java package to INFO, while libraries stay at WARN. Normally, a
 * job's classes are recognized by their class loader, which is a {@link JobCodeLoader}. This class
 * is used for jobs that have no such class loader, and goes by the package name instead.
 */
public final class JobLevels {
  private JobLevels() {}

  /**
   * Sets the log level for the package of the job's entry class, including its subpackages. It does
   * nothing if that package already has a level.
   */
  public static void show(String entryClass) {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      int end = entryClass.lastIndexOf('.');
      Logger own = context.getLogger(end < 0 ? entryClass : entryClass.substring(0, end));
      if (own.getLevel() == null) {
        own.setLevel(LogSetup.level("cairn.log.jobs", Level.INFO));
      }
    }
  }
}
