package io.cairn.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.LoggerFactory;

/**
 * Sets the log level of a job's own package to INFO, while libraries stay at WARN. A job's classes
 * are normally recognized by their {@link JobCodeLoader}. This class is used for jobs that have no
 * such class loader.
 */
public final class JobLevels {
  private JobLevels() {}

  /**
   * Sets the level for the entry class's package and its subpackages, unless that package already
   * has a level.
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
