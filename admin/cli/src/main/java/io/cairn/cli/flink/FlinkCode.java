package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Calls the class {@code Commands} of the module {@code cairn-flink}, in a class loader with Flink
 * and the job. That loader sees only those classes of the command-line tool that an agent also
 * provides to a job.
 *
 * <p>The loader is never closed. Libraries such as Hadoop leave shutdown hooks and threads behind,
 * which load classes until the process ends. If nothing is left behind, the garbage collector
 * closes the jars.
 */
final class FlinkCode {
  private static final String ADAPTER = "io.cairn.flink.adapter.";

  private final FlinkJars jars;
  private final AllJars loader;

  /** Opens the class loader. The program must already have been added to the jars. */
  FlinkCode(FlinkJars jars) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars.forClient()) {
      urls.add(jar.toUri().toURL());
    }
    this.jars = jars;
    this.loader = new AllJars(urls, jars.firstUserJar());
  }

  /** Works like {@link #invoke}, in a new class loader. */
  static @Nullable Object call(
      FlinkJars jars, Map<String, String> settings, String name, Object... arguments)
      throws IOException {
    return new FlinkCode(jars).invoke(settings, name, arguments);
  }

  /**
   * Calls one method, and returns its result.
   *
   * @param settings Flink's settings from the command line
   * @throws CliException if the method fails
   */
  @Nullable Object invoke(Map<String, String> settings, String name, Object... arguments) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try {
      thread.setContextClassLoader(loader);
      // Flink's version is checked first, because the module's other classes cannot be linked with
      // every version.
      loader.loadClass(ADAPTER + "plan.FlinkVersions").getMethod("current").invoke(null);
      Class<?> type = loader.loadClass(ADAPTER + "client.Commands");
      Object commands =
          type.getConstructor(String.class, Map.class)
              .newInstance(jars.configuration().map(Path::toString).orElse(""), settings);
      if (loader.user == null) {
        loader.user =
            (ClassLoader)
                type.getMethod("userClasses", ClassLoader.class, int.class)
                    .invoke(commands, loader, jars.firstUserJar());
      }
      thread.setContextClassLoader(loader.user);
      Method method =
          Arrays.stream(type.getMethods())
              .filter(one -> one.getName().equals(name))
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      return method.invoke(commands, arguments);
    } catch (InvocationTargetException e) {
      throw FailureLine.of(e.getTargetException());
    } catch (ReflectiveOperationException | LinkageError e) {
      throw FailureLine.of(e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Offers the JDK, and those classes of the command-line tool that a job gets from an agent. */
  private static final class Shared extends ClassLoader {
    private static final List<String> PACKAGES =
        List.of("io.cairn.api.", "io.cairn.formats.", "io.cairn.storage.blob.", "org.slf4j.");

    Shared() {
      super(getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (PACKAGES.stream().anyMatch(name::startsWith)) {
        return FlinkCode.class.getClassLoader().loadClass(name);
      }
      throw new ClassNotFoundException(name);
    }
  }

  /**
   * Has all jars. If the user's jars also have a loader of their own, Flink's classes get the
   * classes of those jars from there, as they do on an agent.
   */
  private static final class AllJars extends URLClassLoader {
    static {
      registerAsParallelCapable();
    }

    private final List<String> userJars;
    volatile @Nullable ClassLoader user;

    AllJars(List<URL> jars, int firstUserJar) {
      super("flink", jars.toArray(URL[]::new), new Shared());
      userJars = jars.stream().skip(firstUserJar).map(jar -> "jar:" + jar + "!/").toList();
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      ClassLoader second = user;
      if (second != null && second != this) {
        String found = String.valueOf(findResource(name.replace('.', '/') + ".class"));
        if (userJars.stream().anyMatch(found::startsWith)) {
          return second.loadClass(name);
        }
      }
      return super.findClass(name);
    }
  }
}
