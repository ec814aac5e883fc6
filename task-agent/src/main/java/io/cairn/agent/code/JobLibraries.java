package io.cairn.agent.code;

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
 * Manages what a job's libraries register in the JVM's global lists: shutdown hooks, JDBC drivers,
 * security providers and handlers of {@code java.util.logging}. These entries must be removed when
 * the job's class loader is closed. A closed loader cannot load classes, so a leftover entry would
 * cause a failure in the next job that uses the list. The entry would also keep all classes of the
 * old job in memory. Any thread may call this class.
 */
final class JobLibraries {
  private static final org.slf4j.Logger log = LoggerFactory.getLogger(JobLibraries.class);

  /** The maximum number of drivers that are loaded. A jar with more is a mistake. */
  private static final int MOST_DRIVERS = 100;

  private JobLibraries() {}

  /**
   * Loads the JDBC drivers that the jar declares, which then register themselves. This is needed
   * because {@code DriverManager} looks for drivers only once per process, for its first caller.
   */
  static void loadDrivers(JobClassLoader loader) {
    Iterator<Driver> drivers = ServiceLoader.load(Driver.class, loader).iterator();
    for (int i = 0; i < MOST_DRIVERS; i++) {
      try {
        if (!drivers.hasNext()) {
          return;
        }
        drivers.next();
      } catch (Throwable e) { // the job may not need this driver
        log.warn("a JDBC driver in the job's jar cannot be loaded: {}", OneLine.of(e));
      }
    }
  }

  /** Removes from the global lists every entry whose class was loaded by this loader. */
  static void release(JobClassLoader loader) {
    attempt("its shutdown hooks", () -> ShutdownHooks.runThoseOf(loader));
    attempt("its JDBC drivers", () -> releaseDrivers(loader));
    attempt("its security providers", () -> releaseProviders(loader));
    attempt("its log handlers", () -> releaseHandlers(loader));
    attempt("its record classes", JdkReferences::forgetRecords);
  }

  private interface Release {
    void run() throws ReflectiveOperationException;
  }

  /**
   * Runs one step of the release. A failure, perhaps in the job's own code, does not prevent the
   * other steps.
   */
  private static void attempt(String what, Release release) {
    try {
      release.run();
    } catch (Throwable e) {
      log.warn(
          "a job has ended, but {} may still be registered in the JVM: {}", what, OneLine.of(e));
    }
  }

  private static void releaseDrivers(JobClassLoader loader) throws ReflectiveOperationException {
    Class<?> release = loader.loadClass(DriverRelease.class.getName());
    ((Runnable) release.getConstructor().newInstance()).run();
  }

  /**
   * Removes the loader's security providers. The JVM keeps only the first provider that is
   * registered under a name, so other jobs may depend on a provider that is removed here.
   * Therefore, if another running job has loaded the same provider class, that job's copy replaces
   * the removed provider.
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
          make.setAccessible(true); // the constructors of Kafka's providers are not public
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
