package io.cairn.api;

/**
 * The entry point of a job. The class that is named at submission implements this interface, and
 * has a public constructor without parameters.
 *
 * <pre>{@code
 * public final class LongLines implements Job {
 *   public void define(JobBuilder job, JobArguments arguments) {
 *     job.source("lines", FileSource.lines(arguments.location("input")))
 *         .filter(line -> line.length() > 80)
 *         .sink("results", MySink::new);
 *   }
 * }
 * }</pre>
 *
 * <p>The definition runs on the machine that submits the job, and again on every agent. It must
 * build the same graph each time. So it may depend on its arguments, but not on the time, on random
 * numbers or on the machine.
 */
public interface Job {

  /**
   * Defines the operators, and how records flow between them.
   *
   * @param arguments the arguments given at submission, which are the same on each machine
   * @throws JobDefinitionException if the graph or an argument is not acceptable
   */
  void define(JobBuilder job, JobArguments arguments);
}
