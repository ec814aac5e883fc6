package io.cairn.trial;

import io.cairn.agent.code.JobClassPath;
import io.cairn.api.Job;
import io.cairn.api.JobDefinitionException;
import java.io.Closeable;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** Says where the old version of an {@link UpgradeTrial} comes from. */
sealed interface OldVersion {

  /** The old version's code, which stays loaded until this is closed. */
  record Loaded(Job job, ClassLoader loader, Closeable files) implements Closeable {
    @Override
    public void close() throws IOException {
      files.close();
    }
  }

  /**
   * Loads the code.
   *
   * @param entryClass the name of the job's class, if it is in a jar
   */
  Loaded load(String entryClass) throws Exception;

  /** A version whose classes are those of the test. */
  record InTest(Job job) implements OldVersion {
    @Override
    public Loaded load(String entryClass) {
      return new Loaded(job, Thread.currentThread().getContextClassLoader(), () -> {});
    }
  }

  /** A version in a jar. It is loaded as on an agent, so it sees no class of the new version. */
  record InJar(JobClassPath jars) implements OldVersion {
    @Override
    public Loaded load(String entryClass) throws Exception {
      for (Path jar : Stream.concat(Stream.of(jars.jar()), jars.libraries().stream()).toList()) {
        if (!Files.isRegularFile(jar)) {
          throw new JobDefinitionException(
              "the old version's jar " + jar.toAbsolutePath() + " is not a file");
        }
      }
      URLClassLoader loader = jars.open();
      Thread thread = Thread.currentThread();
      ClassLoader before = thread.getContextClassLoader();
      thread.setContextClassLoader(loader);
      try {
        return new Loaded(create(loader, entryClass), loader, loader);
      } catch (RuntimeException e) {
        loader.close();
        throw e;
      } finally {
        thread.setContextClassLoader(before);
      }
    }

    private Job create(ClassLoader loader, String entryClass) {
      try {
        // DriverManager searches for drivers only once, and may already have done so.
        ServiceLoader.load(Driver.class, loader).forEach(registered -> {});
        if (loader.loadClass(entryClass).getConstructor().newInstance() instanceof Job job) {
          return job;
        }
        throw new JobDefinitionException(entryClass + " does not implement " + Job.class.getName());
      } catch (ClassNotFoundException e) {
        throw new JobDefinitionException(
            "%s holds no class %s; name the old version's class with oldClass(…)"
                .formatted(jars.jar(), entryClass));
      } catch (NoClassDefFoundError e) {
        throw lacks(e);
      } catch (ReflectiveOperationException | LinkageError e) {
        throw new JobDefinitionException(
            "%s in %s cannot be instantiated: %s"
                .formatted(entryClass, jars.jar(), e.getCause() == null ? e : e.getCause()));
      }
    }
  }

  /** Explains a class that the old version needs and its jar lacks. */
  static JobDefinitionException lacks(NoClassDefFoundError error) {
    return new JobDefinitionException(
        "the old version needs the class %s; pass the jars of its libraries to upgradeFrom(…) too"
            .formatted(String.valueOf(error.getMessage()).replace('/', '.')));
  }
}
