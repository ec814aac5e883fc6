package io.cairn.admin.answer;

import java.util.List;

/**
 * The answer of {@code POST /jobs/{job}/profile}.
 *
 * @param samples the number of all samples
 * @param operators the operators in graph order. In a Flink job, each is a whole operator chain
 * @param missing the agents that have tasks of the job, but gave no samples
 */
public record ProfileInfo(
    int seconds, long samples, List<Operator> operators, List<String> missing) {
  /**
   * The samples of all tasks of an operator.
   *
   * @param name the operator's title for people, or else its id
   * @param taskSamples how often the threads of its tasks were sampled. That is more than {@code
   *     samples} if other operators share these threads
   * @param stacks the stacks, the most frequent first
   */
  public record Operator(
      String operator, String name, long samples, long taskSamples, List<Stack> stacks) {}

  /**
   * A stack, and how often it was seen.
   *
   * @param frames the methods, from the outermost to the innermost
   * @param state RUNNABLE, WAITING or BLOCKED in the operator's code, or else IDLE, BACKPRESSURED
   *     or CALLING
   */
  public record Stack(List<String> frames, String state, long samples) {}
}
