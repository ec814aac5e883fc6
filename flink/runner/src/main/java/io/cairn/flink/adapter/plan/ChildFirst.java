package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.bare.GuardedClasses;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.util.ChildFirstClassLoader;
import org.jspecify.annotations.Nullable;

/**
 * Gives the user's jars a class loader of their own, if the job's settings ask for child-first
 * class loading. The user's code then has its versions of libraries, and Flink keeps those of its
 * distribution.
 *
 * <p>All jars of a job are in one loader, with Flink's first. The second loader defines the classes
 * of the user's jars, and sees the rest through the first. Flink's classes get a class that only
 * the user's jars have, such as one of Hadoop, from the second loader too.
 */
public final class ChildFirst {

  private ChildFirst() {}

  /** Returns the loader for the operators of a submitted job. */
  public static ClassLoader ofJob(ClassLoader all, Configuration settings) {
    if (!isAskedFor(settings)) {
      return all;
    }
    try (InputStream in = all.getResourceAsStream(GuardedClasses.FLINK_JARS)) {
      return in == null
          ? all
          : of(
              all,
              1 + Integer.parseInt(new String(in.readAllBytes(), StandardCharsets.UTF_8)),
              settings);
    } catch (IOException e) {
      throw new JobDefinitionException("the job's jar cannot be read: " + e);
    }
  }

  /** Returns the loader for the user's code, whose jars begin at a position of the class path. */
  public static ClassLoader of(ClassLoader all, int firstUserJar, Configuration settings) {
    if (!isAskedFor(settings) || !(all instanceof URLClassLoader jars)) {
      return all;
    }
    List<URL> urls = List.of(jars.getURLs());
    List<URL> user = urls.subList(firstUserJar, urls.size());
    ClassLoader flink = new Without(all, user);
    String[] parentFirst = CoreOptions.getParentFirstLoaderPatterns(settings);
    return all instanceof GuardedClasses guarded
        ? guarded.child(user, flink, List.of(parentFirst))
        : new ChildFirstClassLoader(user.toArray(URL[]::new), flink, parentFirst, failure -> {});
  }

  /** Returns the entries of the job's jar that tell an agent to make the second loader. */
  public static Map<String, byte[]> resources(Configuration settings) {
    String names = String.join("\n", CoreOptions.getParentFirstLoaderPatterns(settings));
    return isAskedFor(settings)
        ? Map.of(GuardedClasses.CHILD_FIRST, names.getBytes(StandardCharsets.UTF_8))
        : Map.of();
  }

  private static boolean isAskedFor(Configuration settings) {
    return settings
        .getOptional(CoreOptions.CLASSLOADER_RESOLVE_ORDER)
        .filter("child-first"::equalsIgnoreCase)
        .isPresent();
  }

  /** Shows the classes and resources of a loader, except those that it has from certain jars. */
  private static final class Without extends ClassLoader {
    static {
      registerAsParallelCapable();
    }

    private final List<String> hidden;

    Without(ClassLoader all, List<URL> jars) {
      super(all);
      this.hidden = jars.stream().map(jar -> "jar:" + jar + "!/").toList();
    }

    private boolean isHidden(@Nullable URL resource) {
      return resource != null && hidden.stream().anyMatch(resource.toString()::startsWith);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (isHidden(getParent().getResource(name.replace('.', '/') + ".class"))) {
        throw new ClassNotFoundException(name);
      }
      return getParent().loadClass(name);
    }

    @Override
    public @Nullable URL getResource(String name) {
      URL found = getParent().getResource(name);
      return isHidden(found) ? null : found;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      List<URL> all = Collections.list(getParent().getResources(name));
      all.removeIf(this::isHidden);
      return Collections.enumeration(all);
    }
  }
}
