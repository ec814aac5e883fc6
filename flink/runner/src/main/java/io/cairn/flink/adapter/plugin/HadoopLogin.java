package io.cairn.flink.adapter.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.SecurityOptions;
import org.apache.flink.runtime.security.SecurityConfiguration;
import org.apache.flink.runtime.security.modules.HadoopModuleFactory;
import org.apache.flink.runtime.security.modules.SecurityModule;
import org.apache.flink.util.ExceptionUtils;

/**
 * Logs a job in to Kerberos with its keytab. Hadoop keeps the login in a static field, and each job
 * has its own copy of Hadoop's classes, so neither other jobs nor the agent share that login.
 * Flink's module for Hadoop renews it. Any thread may call this class.
 */
public final class HadoopLogin {
  private static boolean done;

  private HadoopLogin() {}

  /** Returns whether the settings name a keytab that this machine has. */
  public static boolean isPossible(Configuration settings) {
    return keytab(settings).filter(Files::isReadable).isPresent();
  }

  private static Optional<Path> keytab(Configuration settings) {
    return settings.getOptional(SecurityOptions.KERBEROS_LOGIN_KEYTAB).map(Path::of);
  }

  /**
   * Logs in, unless that has been done or the settings name no keytab.
   *
   * @param onRelease gets the action that ends the renewals
   */
  public static synchronized void logInOnce(Configuration settings, Consumer<Runnable> onRelease)
      throws IOException {
    Path keytab = keytab(settings).orElse(null);
    if (done || keytab == null) {
      return;
    }
    if (!Files.isReadable(keytab)) {
      throw new IOException(
          "the job's keytab " + keytab + " cannot be read; put it there on every agent");
    }
    SecurityModule module =
        new HadoopModuleFactory().createModule(new SecurityConfiguration(settings));
    if (module == null) {
      throw new IOException(
          "the job has a keytab, but no client of Hadoop; give its jars with --library");
    }
    try {
      module.install();
    } catch (SecurityModule.SecurityInstallException e) {
      throw new IOException(
          "cannot log in with the keytab %s: %s"
              .formatted(keytab, ExceptionUtils.stripException(e, e.getClass())),
          e);
    }
    done = true;
    onRelease.accept(() -> end(module));
  }

  private static void end(SecurityModule module) {
    try {
      module.uninstall();
    } catch (SecurityModule.SecurityInstallException e) {
      throw new IllegalStateException("cannot end the renewals of a login", e);
    }
  }
}
