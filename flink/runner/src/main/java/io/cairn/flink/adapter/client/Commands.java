package io.cairn.flink.adapter.client;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.bare.StoredJob;
import io.cairn.api.bare.TableDecoder;
import io.cairn.flink.adapter.export.SavepointExport;
import io.cairn.flink.adapter.inspect.StateDecoder;
import io.cairn.flink.adapter.plan.ChildFirst;
import io.cairn.flink.adapter.plugin.FileSystems;
import io.cairn.flink.adapter.plugin.HadoopLogin;
import io.cairn.flink.adapter.secret.Secrets;
import io.cairn.flink.adapter.sql.SqlSession;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;

/**
 * The part of {@code cairn flink} that needs Flink. The command calls the public members by
 * reflection, on a thread whose context class loader has Flink and the job. The command also turns
 * an exception into one line for the user.
 */
public final class Commands {
  private final Configuration settings;

  /**
   * Reads Flink's settings.
   *
   * @param directory the directory of {@code config.yaml}, or an empty string if there is none
   * @param overrides the settings of the command line
   */
  public Commands(String directory, Map<String, String> overrides) {
    settings =
        directory.isEmpty()
            ? new Configuration()
            : GlobalConfiguration.loadConfiguration(directory);
    settings.addAll(Configuration.fromMap(overrides));
  }

  /** Returns the loader for the user's code, whose jars begin at a position of the class path. */
  public ClassLoader userClasses(ClassLoader all, int firstUserJar) {
    return ChildFirst.of(all, firstUserJar, settings);
  }

  /** Returns the decoder for {@code cairn state}. */
  public TableDecoder decoder() {
    return new StateDecoder(Thread.currentThread().getContextClassLoader());
  }

  /**
   * Runs the method {@code main} of a class.
   *
   * @param bridge the object behind {@link Cluster}
   */
  public void run(Object bridge, String mainClass, List<String> arguments) throws Exception {
    initializeFileSystems(settings);
    Method main = mainMethod(mainClass);
    if (ClientEnvironment.run(() -> invoke(main, arguments), settings, Cluster.of(bridge)) == 0) {
      throw new JobDefinitionException(
          mainClass
              + " has submitted no job; it must call execute() on the result of"
              + " getExecutionEnvironment(), or execute an INSERT");
    }
  }

  /**
   * Runs SQL scripts in one session.
   *
   * @param bridge the object behind {@link Cluster}
   * @param scripts the name and the text of each script, in their order
   */
  public void sql(Object bridge, List<Map.Entry<String, String>> scripts) throws Exception {
    Cluster cluster = Cluster.of(bridge);
    SqlSession session = new SqlSession(settings, Commands::initializeFileSystems);
    if (ClientEnvironment.run(() -> session.run(scripts), new Configuration(), cluster) == 0) {
      cluster.note("no job was submitted, because there is no INSERT or SELECT statement");
    }
  }

  /** Writes a savepoint for Flink, and returns its URI. */
  public String export(StoredJob job, String target) throws IOException {
    initializeFileSystems(settings);
    return SavepointExport.write(job, target);
  }

  /**
   * Initializes Flink's file systems with the secrets that this machine has. If a secret exists
   * only on the cluster's workers, the file system that needs it does not work on this machine.
   */
  private static void initializeFileSystems(Configuration settings) throws IOException {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Configuration resolved = new Secrets(loader).resolveAvailable(settings);
    if (HadoopLogin.isPossible(resolved)) {
      HadoopLogin.logInOnce(resolved, end -> {});
    }
    FileSystems.initializeOnce(resolved, loader);
  }

  private static Method mainMethod(String mainClass) {
    try {
      Method main =
          Class.forName(mainClass, false, Thread.currentThread().getContextClassLoader())
              .getMethod("main", String[].class);
      if (Modifier.isStatic(main.getModifiers())) {
        main.setAccessible(true);
        return main;
      }
    } catch (ClassNotFoundException e) {
      throw new JobDefinitionException(
          "the jar holds no class " + mainClass + "; give the class's full name with -c");
    } catch (NoSuchMethodException e) {
      // The refusal below also covers a method that is not static.
    }
    throw new JobDefinitionException(
        mainClass + " has no method 'public static void main(String[])'; name another with -c");
  }

  private static void invoke(Method main, List<String> arguments) throws Exception {
    try {
      main.invoke(null, (Object) arguments.toArray(String[]::new));
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
