package io.cairn.flink.adapter.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.core.plugin.PluginManager;
import org.apache.flink.util.TemporaryClassLoaderContext;

/** The plugins among the libraries of a job. This class is thread-safe. */
public final class Plugins implements PluginManager {
  /**
   * The resource that marks one of the job's libraries as a Flink plugin. Its content is the
   * plugin's name.
   */
  private static final String MARKER = "META-INF/cairn/plugin";

  private final List<ClassLoader> loaders;

  private Plugins(List<ClassLoader> loaders) {
    this.loaders = loaders;
  }

  /** Returns the plugins among the libraries of a job. */
  static Plugins of(Configuration settings, ClassLoader job) throws IOException {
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

  /** Returns the service of a certain class, from the job's own jars or from one of its plugins. */
  public static <P> Optional<P> service(
      Class<P> type, String className, Configuration settings, ClassLoader job)
      throws IOException, ReflectiveOperationException {
    List<ClassLoader> all = new ArrayList<>(List.of(job));
    all.addAll(of(settings, job).loaders);
    for (ClassLoader loader : all) {
      if (loader.getResource(className.replace('.', '/') + ".class") != null) {
        TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
        try (context) {
          return Optional.of(
              loader.loadClass(className).asSubclass(type).getConstructor().newInstance());
        }
      }
    }
    return Optional.empty();
  }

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
