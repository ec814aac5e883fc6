package io.cairn.agent.app;

import io.cairn.process.logging.JobCodeLoader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Loads a job's code separately from the agent's code. It looks in the job's jar first, and then in
 * the JDK.
 *
 * <p>Only the job API, the file formats, the blob store's types, slf4j and RocksDB are shared with
 * the agent. The job brings every other library itself, in any version. RocksDB is shared because
 * two copies of its native library would crash the process. {@link ExitGuard} removes the calls
 * with which a job could end the process.
 */
final class JobClassLoader extends URLClassLoader implements JobCodeLoader {

  static {
    registerAsParallelCapable();
    JobSaslProvider.install();
    // By default, all "jar:" URLs of one file share one open JarFile in the whole JVM. Closing one
    // loader would then close that JarFile while another loader is still reading a class from it.
    URLConnection.setDefaultUseCaches("jar", false);
  }

  private static final String LOGGING = "org.slf4j.";

  private static final List<String> SHARED =
      List.of(
          "io.cairn.api.", "io.cairn.formats.", "io.cairn.storage.blob.", LOGGING, "org.rocksdb.");

  /** The loaders that are not closed yet. */
  private static final Set<JobClassLoader> OPEN = ConcurrentHashMap.newKeySet();

  private final long jobId;
  private final URL jar;
  private final ClassLoader agent;

  /**
   * Creates a loader for a job's jar.
   *
   * @param agent the loader of the shared classes
   */
  JobClassLoader(long jobId, URL jar, ClassLoader agent) {
    super("job", new URL[] {jar}, ClassLoader.getPlatformClassLoader());
    this.jobId = jobId;
    this.jar = jar;
    this.agent = agent;
    OPEN.add(this);
  }

  @Override
  public long jobId() {
    return jobId;
  }

  /** Searches all open loaders for a class with this name that has already been loaded. */
  static Optional<Class<?>> anyOpenWith(String name) {
    return OPEN.stream()
        .<Class<?>>map(loader -> loader.findLoadedClass(name))
        .filter(Objects::nonNull)
        .findFirst();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded == null) {
        loaded = SHARED.stream().anyMatch(name::startsWith) ? shared(name) : own(name);
      }
      if (resolve) {
        resolveClass(loaded);
      }
      return loaded;
    }
  }

  /**
   * Loads a shared class from the agent. If the agent lacks a class of slf4j's package, that class
   * is loaded from the job's jar. This is needed because the job's logging bridges use that package
   * name too.
   */
  private Class<?> shared(String name) throws ClassNotFoundException {
    try {
      return agent.loadClass(name);
    } catch (ClassNotFoundException e) {
      if (name.startsWith(LOGGING)) {
        return own(name);
      }
      throw e;
    }
  }

  private Class<?> own(String name) throws ClassNotFoundException {
    if (name.equals(DriverRelease.class.getName())) {
      return guest(name);
    }
    try {
      Class<?> guarded = guarded(name);
      return guarded == null ? findClass(name) : guarded;
    } catch (ClassNotFoundException e) {
      return getParent().loadClass(name);
    }
  }

  /**
   * Defines the class with {@link ExitGuard} applied, so that it cannot end the process. Returns
   * null if the class needs no rewriting.
   */
  private @Nullable Class<?> guarded(String name) throws ClassNotFoundException {
    URL file = findResource(fileOf(name));
    byte[] code = file == null ? null : ExitGuard.guarded(read(name, file));
    return code == null ? null : define(name, code);
  }

  /** Defines one of the agent's own classes in this loader, as if it belonged to the job. */
  private Class<?> guest(String name) throws ClassNotFoundException {
    URL file = agent.getResource(fileOf(name));
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    return define(name, read(name, file));
  }

  private static String fileOf(String name) {
    return name.replace('.', '/') + ".class";
  }

  private static byte[] read(String name, URL file) throws ClassNotFoundException {
    try (InputStream in = file.openStream()) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private Class<?> define(String name, byte[] code) {
    CodeSource source = new CodeSource(jar, (CodeSigner[]) null);
    return defineClass(name, code, 0, code.length, new ProtectionDomain(source, null, this, null));
  }

  @Override
  public void close() throws IOException {
    if (OPEN.remove(this)) {
      JobLibraries.release(this);
    }
    super.close();
  }

  @Override
  public @Nullable URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : getParent().getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = new ArrayList<>(Collections.list(findResources(name)));
    all.addAll(Collections.list(getParent().getResources(name)));
    return Collections.enumeration(all);
  }
}
