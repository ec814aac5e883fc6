package io.cairn.flink.conformance;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps the suite short. A parameterized test runs with its first parameters, because the others
 * mostly choose among Flink's state backends. The tests of SQL's functions have a case for each
 * expression, so they run with more.
 */
public final class ParameterSample implements ExecutionCondition {
  static final String LEFT_OUT = "not in the sample";

  /** One of this many cases of a function test runs. */
  private static final int FUNCTION_CASES = Integer.getInteger("cairn.conformance.every", 50);

  private static final Pattern CASE = Pattern.compile("template-invocation:#([0-9]+)");

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Matcher number = CASE.matcher(context.getUniqueId());
    int every =
        context.getUniqueId().contains(".planner.functions.") ? FUNCTION_CASES : Integer.MAX_VALUE;
    return !number.find() || (Integer.parseInt(number.group(1)) - 1) % every == 0
        ? ConditionEvaluationResult.enabled("in the sample")
        : ConditionEvaluationResult.disabled(LEFT_OUT);
  }
}
