package io.cairn.flink.adapter.client;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.plan.FlinkSettings;
import io.cairn.flink.adapter.state.KeyedBackends;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.util.TemporaryClassLoaderContext;

/**
 * Connects Flink's own client to a cluster. It loads the code of the command {@code cairn} from
 * Cairn's installation, and passes each setting {@code cairn.X} to that code as the option {@code
 * --X}. Any thread may call this class.
 */
final class Connections {
  private static final String PREFIX = "cairn.";
  private static final String HOME = "cairn.home";
  private static final String BRIDGE = "io.cairn.cli.flink.ClusterBridge";

  /**
   * The connections, by their options. A program's jobs share a connection, so that each notice to
   * the user is printed only once.
   */
  private static final Map<List<String>, ManagedCluster> CLUSTERS = new HashMap<>();

  private static final Map<String, ClassLoader> INSTALLATIONS = new HashMap<>();

  private Connections() {}

  /**
   * Returns the cluster that the settings name.
   *
   * @throws JobDefinitionException if Cairn's installation is not found
   */
  static synchronized ManagedCluster to(Configuration settings) {
    List<String> options = new ArrayList<>();
    new TreeMap<>(settings.toMap())
        .forEach(
            (key, value) -> {
              if (key.startsWith(PREFIX)
                  && !key.equals(HOME)
                  && !key.equals(FlinkSettings.FLINK_DEFAULTS)
                  && !key.equals(FlinkSettings.COMMIT_GOAL.key())
                  && !key.equals(KeyedBackends.OBJECTS.key())) {
                options.add("--" + key.substring(PREFIX.length()) + "=" + value);
              }
            });
    // Flink's scripts export this variable, but not FLINK_HOME.
    String lib = System.getenv().getOrDefault("FLINK_LIB_DIR", "");
    if (!lib.isEmpty() && !settings.containsKey(PREFIX + "flink-home")) {
      options.add("--flink-home=" + lib.replaceFirst("/lib/?$", ""));
    }
    String home = settings.getString(HOME, System.getenv().getOrDefault("CAIRN_HOME", ""));
    return CLUSTERS.computeIfAbsent(options, same -> connect(home, options));
  }

  private static ManagedCluster connect(String home, List<String> options) {
    ClassLoader loader =
        home.isEmpty()
            ? Connections.class.getClassLoader()
            : INSTALLATIONS.computeIfAbsent(home, Connections::open);
    TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
    try (context) {
      return Cluster.of(
          Class.forName(BRIDGE, true, loader)
              .getMethod("connect", String.class, List.class)
              .invoke(null, home, options));
    } catch (InvocationTargetException e) {
      var refusal = new JobDefinitionException(String.valueOf(e.getTargetException().getMessage()));
      refusal.initCause(e.getTargetException());
      throw refusal;
    } catch (ReflectiveOperationException e) {
      throw notFound(home);
    }
  }

  /** Opens a loader that lives as long as the process, and sees none of Flink's libraries. */
  private static ClassLoader open(String home) {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(home, "lib"), "*.jar")) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    } catch (IOException e) {
      throw notFound(home);
    }
    return new URLClassLoader(
        "cairn", jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static JobDefinitionException notFound(String home) {
    return new JobDefinitionException(
        (home.isEmpty() ? "where is Cairn? Set" : home + " is no installation of Cairn; set")
            + " cairn.home or CAIRN_HOME to the directory that has Cairn's bin and lib");
  }
}
