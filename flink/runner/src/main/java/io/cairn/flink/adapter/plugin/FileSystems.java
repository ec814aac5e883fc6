package io.cairn.flink.adapter.plugin;

import io.cairn.api.bare.BareContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.api.common.io.FileOutputFormat;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.plugin.PluginManager;
import org.apache.flink.util.TemporaryClassLoaderContext;

/** Configures Flink's file systems, which are static in the class loader of a job. */
public final class FileSystems {
  /**
   * The resource that marks one of the job's libraries as a Flink plugin. Its content is the
   * plugin's name.
   */
  private static final String MARKER = "META-INF/cairn/plugin";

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
      FileSystem.initialize(settings, plugins(settings, loader));
      initialized = true;
    }
  }

  /** Logs the job of a task in to Kerberos if it has a keytab, and configures its file systems. */
  public static void initializeOnce(Configuration settings, ClassLoader loader, BareContext task)
      throws IOException {
    HadoopLogin.logInOnce(settings, end -> task.onRelease("cairn-kerberos-login", end));
    initializeOnce(settings, loader);
  }

  /** Returns the plugins among the libraries of a job. */
  static PluginManager plugins(Configuration settings, ClassLoader job) throws IOException {
    Set<String> names = new TreeSet<>();
    for (URL marker : Collections.list(job.getResources(MARKER))) {
      try (InputStream in = marker.openStream()) {
        names.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    List<String> shared = List.of(CoreOptions.getPluginParentFirstLoaderPatterns(settings));
    return new Plugins(
        names.stream().<ClassLoader>map(name -> new PluginLoader(name, job, shared)).toList());
  }

  private record Plugins(List<ClassLoader> loaders) implements PluginManager {
    @Override
    public <P> Iterator<P> load(Class<P> service) {
      List<P> found = new ArrayList<>();
      for (ClassLoader loader : loaders) {
        TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
        try (context) {
          ServiceLoader.load(service, loader).forEach(found::add);
        }
      }
      return found.iterator();
    }
  }
}
