package io.cairn.cli.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.wanted.JobSubmission;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * A job that is loaded from its jar into this process. Until {@link #close} is called, the job's
 * class loader is installed as the thread's context class loader, because the job's libraries rely
 * on that.
 */
final class LoadedJob implements TestedJob {
  private final Path jar;
  private final URLClassLoader loader;
  private final ClassLoader before;
  private final Job job;

  private LoadedJob(Path jar, URLClassLoader loader, ClassLoader before, Job job) {
    this.jar = jar;
    this.loader = loader;
    this.before = before;
    this.job = job;
  }

  /**
   * Loads the job, and sets the context class loader of the current thread.
   *
   * @throws JobDefinitionException if the class is not a job
   */
  static LoadedJob of(Path jar, String entryClass) throws IOException {
    URL[] classPath = {jar.toUri().toURL()};
    return in(new URLClassLoader(classPath, Job.class.getClassLoader()), jar, entryClass);
  }

  /** Works like {@link #of} with a given class loader, which the result then owns. */
  static LoadedJob in(URLClassLoader loader, Path jar, String entryClass) throws IOException {
    try {
      Object made = Class.forName(entryClass, true, loader).getConstructor().newInstance();
      if (made instanceof Job job) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        // Load the jar's JDBC drivers, so that they register themselves. DriverManager searches for
        // drivers only once, and may already have done so.
        ServiceLoader.load(Driver.class, loader).forEach(registered -> {});
        return new LoadedJob(jar, loader, before, job);
      }
      loader.close();
      throw new JobDefinitionException(entryClass + " does not implement " + Job.class.getName());
    } catch (ClassNotFoundException e) {
      loader.close();
      throw new JobDefinitionException(jar + " holds no class " + entryClass);
    } catch (ReflectiveOperationException | LinkageError e) {
      loader.close();
      throw new JobDefinitionException(entryClass + " cannot be instantiated: " + e);
    }
  }

  @Override
  public Job job() {
    return job;
  }

  @Override
  public JobSubmission submission(
      String name, Map<String, String> arguments, JobSubmission.Policy policy) {
    return new JobSubmission(jar, job.getClass().getName(), name, arguments, policy);
  }

  @Override
  public void close() throws IOException {
    Thread.currentThread().setContextClassLoader(before);
    loader.close();
  }
}
