package io.cairn.flink.adapter.plugin;

import io.cairn.api.bare.BareContext;
import java.io.IOException;
import org.apache.flink.api.common.io.FileOutputFormat;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.FileSystem;

/** Configures Flink's file systems, which are static in the class loader of a job. */
public final class FileSystems {
  private static boolean initialized;

  private FileSystems() {}

  /**
   * Configures the file systems and their plugins, unless that has been done. A second
   * initialization would drop the file systems that other tasks of the job are using. Any thread
   * may call this method.
   *
   * @param settings Flink's settings, with the secrets resolved
   * @param loader the job's class loader
   */
  public static synchronized void initializeOnce(Configuration settings, ClassLoader loader)
      throws IOException {
    FileOutputFormat.initDefaultsFromConfiguration(settings);
    if (!initialized) {
      FileSystem.initialize(settings, Plugins.of(settings, loader));
      initialized = true;
    }
  }

  /** Logs the job of a task in to Kerberos if it has a keytab, and configures its file systems. */
  public static void initializeOnce(Configuration settings, ClassLoader loader, BareContext task)
      throws IOException {
    HadoopLogin.logInOnce(settings, end -> task.onRelease("cairn-kerberos-login", end));
    initializeOnce(settings, loader);
  }
}
