package io.cairn.agent.app;

import io.cairn.agent.OneLine;
import java.lang.reflect.Constructor;
import java.security.Provider;
import java.security.Security;
import java.sql.Driver;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/**
 * What libraries of a job register with the JVM, which has one list for everybody: JDBC drivers,
 * providers of cryptography, handlers of {@code java.util.logging}. It is there for as long as the
 * job's class loader. A closed loader finds no more classes, so what it left on a list would fail
 * the next job that looks there, and keep all classes of this one in memory. Any thread.
 */
final class JobLibraries {
  private static final org.slf4j.Logger log = LoggerFactory.getLogger(JobLibraries.class);

  /** A jar with more drivers than that is a mistake. */
  private static final int MOST_DRIVERS = 100;

  private JobLibraries() {}

  /**
   * Loads the JDBC drivers that the jar names, which register themselves. {@code DriverManager}
   * does so for whoever asks it first in the life of the process, and never again.
   */
  static void loadDrivers(JobClassLoader loader) {
    Iterator<Driver> drivers = ServiceLoader.load(Driver.class, loader).iterator();
    for (int i = 0; i < MOST_DRIVERS; i++) {
      try {
        if (!drivers.hasNext()) {
          return;
        }
        drivers.next();
      } catch (Throwable e) { // the job may do without this one
        log.warn("a JDBC driver in the job's jar cannot be loaded: {}", OneLine.of(e));
      }
    }
  }

  /** Takes all of the loader's classes off the lists. */
  static void release(JobClassLoader loader) {
    attempt("its JDBC drivers", () -> releaseDrivers(loader));
    attempt("its security providers", () -> releaseProviders(loader));
    attempt("its log handlers", () -> releaseHandlers(loader));
  }

  private interface Release {
    void run() throws ReflectiveOperationException;
  }

  /** What goes wrong in one, the job's own code perhaps, does not keep the others. */
  private static void attempt(String what, Release release) {
    try {
      release.run();
    } catch (Throwable e) {
      log.warn("a job has ended, and {} may stay behind: {}", what, OneLine.of(e));
    }
  }

  private static void releaseDrivers(JobClassLoader loader) throws ReflectiveOperationException {
    Class<?> release = loader.loadClass(DriverRelease.class.getName());
    ((Runnable) release.getConstructor().newInstance()).run();
  }

  /**
   * The JVM has one provider of each name: that of the first job which brings it. Another job with
   * the same one was served by it until now, and gets its own in the same place.
   */
  private static void releaseProviders(JobClassLoader loader) throws ReflectiveOperationException {
    Provider[] all = Security.getProviders();
    for (int place = 0; place < all.length; place++) {
      Class<? extends Provider> own = all[place].getClass();
      if (own.getClassLoader() == loader) {
        Security.removeProvider(all[place].getName());
        Optional<Class<?>> next = JobClassLoader.anyOpenWith(own.getName());
        if (next.isPresent()) {
          Constructor<?> make = next.get().getDeclaredConstructor();
          make.setAccessible(true); // those of Kafka's providers are not public
          Security.insertProviderAt((Provider) make.newInstance(), place + 1);
        }
      }
    }
  }

  private static void releaseHandlers(JobClassLoader loader) {
    LogManager logs = LogManager.getLogManager();
    for (String name : Collections.list(logs.getLoggerNames())) {
      Logger logger = logs.getLogger(name);
      for (Handler handler : logger == null ? new Handler[0] : logger.getHandlers()) {
        if (handler.getClass().getClassLoader() == loader) {
          logger.removeHandler(handler);
          handler.close();
        }
      }
    }
  }
}
