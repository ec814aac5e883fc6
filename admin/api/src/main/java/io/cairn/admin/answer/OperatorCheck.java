package io.cairn.admin.answer;

/**
 * The result of {@code POST /checks} for one operator.
 *
 * @param result PASSED, FAILED or SKIPPED
 */
public record OperatorCheck(String operator, String result, String detail) {}
