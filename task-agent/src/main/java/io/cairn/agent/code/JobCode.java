package io.cairn.agent.code;

import io.cairn.agent.OneLine;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.process.logging.JobLevels;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.OperatorNode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A job's loaded code, together with the job definition that this code has produced on this agent.
 *
 * @param loader the loader of all classes of the job
 * @param definition the job that the entry class defined, with the parallelism at which it is
 *     deployed now
 */
public record JobCode(JobClassLoader loader, JobDefinition definition, JobArguments arguments) {

  /**
   * Loads the job's entry class, which implements {@link Job}, and lets it define the job.
   *
   * @throws DeploymentException if the code cannot be loaded, fails to define the job, or defines a
   *     graph that differs from the submitted one
   */
  static JobCode load(JobClassLoader loader, JobSpec spec) throws DeploymentException {
    JobLevels.show(spec.getEntryClass());
    JobArguments arguments = JobArguments.of(spec.getArgumentsMap());
    JobDefinition definition = define(loader, spec.getEntryClass(), arguments);
    Optional<String> difference = GraphComparison.difference(spec.getGraph(), definition.plan());
    if (difference.isPresent()) {
      throw new DeploymentException(
          "the job defines a different graph on this agent than at submission, so its definition"
              + " depends on more than its arguments: "
              + difference.get());
    }
    List<Integer> parallelism =
        spec.getGraph().getOperatorsList().stream().map(OperatorNode::getParallelism).toList();
    return new JobCode(loader, definition.withParallelism(parallelism), arguments);
  }

  /**
   * Returns the plan that the code defines, and unloads the code again.
   *
   * @throws DeploymentException if the code cannot be loaded or fails to define the job
   */
  public static JobPlan plan(JobClassPath jars, String entryClass, Map<String, String> arguments)
      throws IOException, DeploymentException {
    try (JobClassLoader loader = jars.open(0)) {
      return define(loader, entryClass, JobArguments.of(arguments)).plan();
    }
  }

  /** Work on a job's definition, while the job's code is loaded. */
  public interface Use<T> {
    T of(JobDefinition definition) throws InterruptedException;
  }

  /**
   * Loads the code, runs work on the job that it defines, and unloads the code again. The work runs
   * with the code's loader as the context class loader.
   *
   * @throws DeploymentException if the code cannot be loaded or fails to define the job
   */
  public static <T> T using(
      JobClassPath jars, String entryClass, JobArguments arguments, Use<T> work)
      throws IOException, DeploymentException, InterruptedException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (JobClassLoader loader = jars.open(0)) {
      JobDefinition definition = define(loader, entryClass, arguments);
      thread.setContextClassLoader(loader);
      try {
        return work.of(definition);
      } finally {
        thread.setContextClassLoader(before);
      }
    }
  }

  public static JobDefinition define(
      JobClassLoader loader, String entryClass, JobArguments arguments) throws DeploymentException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      Optional<String> missing = loader.missingName(entryClass);
      if (missing.isPresent()) {
        throw DeploymentException.forGood(
            "the jar must be rebuilt for this release of Cairn, because "
                + missing.get()
                + ", which is gone; submit the new jar under the same name, and it continues from"
                + " the job's state");
      }
      JobLibraries.loadDrivers(loader);
      Object entry = loader.loadClass(entryClass).getConstructor().newInstance();
      if (entry instanceof Job job) {
        return JobDefinition.of(job, arguments);
      }
      throw new DeploymentException(entryClass + " does not implement " + Job.class.getName());
    } catch (ClassNotFoundException e) {
      throw new DeploymentException("the jar holds no class " + e.getMessage(), e);
    } catch (DeploymentException e) {
      throw e;
    } catch (Throwable e) { // user code may throw anything at all
      Throwable inside = e instanceof InvocationTargetException ? e.getCause() : null;
      throw new DeploymentException(
          entryClass + " cannot define its job: " + OneLine.of(inside == null ? e : inside), e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
