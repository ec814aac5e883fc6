package io.cairn.agent.code;

import io.cairn.api.bare.GuardedClasses;
import io.cairn.process.logging.JobCodeLoader;
import io.cairn.process.logging.Log4jBridge;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads a job's code separately from the agent's code. It looks in the job's jar first, then in the
 * job's libraries, and then in the JDK.
 *
 * <p>Only the job API, the file formats, the blob store's types, slf4j and RocksDB are shared with
 * the agent. The job brings every other library itself, in any version. RocksDB is shared because
 * two copies of its native library would crash the process. {@link ExitGuard} removes the calls
 * with which a job could end the process.
 */
public final class JobClassLoader extends URLClassLoader implements JobCodeLoader, GuardedClasses {

  static {
    registerAsParallelCapable();
    JobSaslProvider.install();
    JdkReferences.startSharedThreads();
    // By default, all "jar:" URLs of one file share one open JarFile in the whole JVM. Closing one
    // loader would then close that JarFile while another loader is still reading a class from it.
    URLConnection.setDefaultUseCaches("jar", false);
  }

  private static final String LOGGING = "org.slf4j.";

  private static final List<String> SHARED =
      List.of(
          "io.cairn.api.",
          "io.cairn.formats.",
          "io.cairn.storage.blob.",
          LOGGING,
          "org.rocksdb.",
          JvmDefaults.class.getName(),
          Log4jBridge.class.getName());

  /** The loaders that are not closed yet. */
  private static final Set<JobClassLoader> OPEN = ConcurrentHashMap.newKeySet();

  private final long jobId;
  private final ClassFiles files = new ClassFiles();
  private final Set<String> linked = new HashSet<>();
  private final ClassLoader agent;
  private final List<String> parentFirst;
  private final Queue<String> definedNames = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable JobClassLoader> child = new AtomicReference<>();

  /** Creates a loader for a job without libraries. */
  public JobClassLoader(long jobId, URL jar, ClassLoader agent) {
    this(jobId, List.of(jar), agent);
  }

  /**
   * Creates a loader for a job's jars, which are searched in this order.
   *
   * @param agent the loader of the shared classes
   */
  JobClassLoader(long jobId, List<URL> jars, ClassLoader agent) {
    this(jobId, jars, agent, ClassLoader.getPlatformClassLoader(), List.of());
  }

  private JobClassLoader(
      long jobId, List<URL> jars, ClassLoader agent, ClassLoader parent, List<String> parentFirst) {
    super("job", jars.toArray(URL[]::new), parent);
    this.parentFirst = parentFirst;
    this.jobId = jobId;
    this.agent = agent;
    OPEN.add(this);
  }

  @Override
  public ClassLoader child(List<URL> jars, ClassLoader parent, List<String> first) {
    synchronized (child) {
      if (child.get() == null) {
        child.set(new JobClassLoader(jobId, jars, agent, this, first));
      }
      return Objects.requireNonNull(child.get());
    }
  }

  @Override
  public long jobId() {
    return jobId;
  }

  boolean isClosed() {
    return !OPEN.contains(this);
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
    if (parentFirst.stream().anyMatch(name::startsWith)) {
      try {
        return getParent().loadClass(name);
      } catch (ClassNotFoundException e) {
        return findClass(name);
      }
    }
    try {
      return findClass(name);
    } catch (ClassNotFoundException e) {
      return getParent().loadClass(name);
    }
  }

  /** Defines a class from the job's jars, with {@link ExitGuard} applied. */
  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String path = name.replace('.', '/') + ".class";
    // One of the agent's own classes is defined in this loader, as if it belonged to the job.
    boolean guest = name.equals(DriverRelease.class.getName());
    URL found = guest ? agent.getResource(path) : findResource(path);
    if (found == null) {
      throw new ClassNotFoundException(name);
    }
    JobClassLoader second = child.get();
    if (second != null && second.isOwn(found)) {
      // A framework must see the same class of a library as the job's code does.
      Class<?> loaded = second.findLoadedClass(name);
      return loaded != null ? loaded : second.findClass(name);
    }
    ClassFiles.ClassFile file;
    try {
      file = files.read(found);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
    definePackageOf(name, file);
    byte[] guarded = ExitGuard.guarded(file.code());
    byte[] code = Log4jHooks.addTo(name, guarded == null ? file.code() : guarded);
    Class<?> defined = defineClass(name, code, 0, code.length, file.source());
    definedNames.add(name);
    return defined;
  }

  /** Returns the class file that the job's jars have for a name with slashes, or else no bytes. */
  byte[] codeOf(String type) throws IOException {
    URL found = findResource(type + ".class");
    return found == null ? new byte[0] : files.read(found).code();
  }

  /** Returns a name of the API that the job uses and this release lacks. It searches only once. */
  synchronized Optional<String> missingName(String entryClass) throws IOException {
    Optional<String> missing =
        linked.contains(entryClass) ? Optional.empty() : ApiReferences.missing(this, entryClass);
    if (missing.isEmpty()) {
      linked.add(entryClass);
    }
    return missing;
  }

  private boolean isOwn(URL resource) {
    return Stream.of(getURLs())
        .anyMatch(jar -> resource.toString().startsWith("jar:" + jar + "!/"));
  }

  /** A loader and its child call each other, so they share their locks. */
  @Override
  protected Object getClassLoadingLock(String name) {
    return getParent() instanceof JobClassLoader first
        ? first.getClassLoadingLock(name)
        : super.getClassLoadingLock(name);
  }

  /** Returns the names of the classes that have been loaded from the job's jars. */
  List<String> definedNames() {
    return List.copyOf(definedNames);
  }

  /** Gives a package the attributes of its jar's manifest, where libraries find their version. */
  private void definePackageOf(String name, ClassFiles.ClassFile file) {
    int dot = name.lastIndexOf('.');
    Manifest manifest = file.manifest();
    if (dot > 0 && manifest != null && getDefinedPackage(name.substring(0, dot)) == null) {
      try {
        definePackage(name.substring(0, dot), manifest, file.source().getLocation());
      } catch (IllegalArgumentException defined) {
        // Another thread has just defined the package for another of its classes.
      }
    }
  }

  @Override
  public void close() throws IOException {
    JobClassLoader second = child.getAndSet(null);
    if (second != null) {
      second.close();
    }
    if (OPEN.remove(this)) {
      JobLibraries.release(this);
    }
    try (files) {
      super.close();
    }
  }

  @Override
  public @Nullable URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : getParent().getResource(name);
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    List<URL> all = new ArrayList<>(Collections.list(findResources(name)));
    Collections.list(getParent().getResources(name)).stream()
        .filter(found -> !isOwn(found))
        .forEach(all::add);
    return Collections.enumeration(all);
  }
}
