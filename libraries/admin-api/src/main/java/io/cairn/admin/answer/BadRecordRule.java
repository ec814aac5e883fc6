package io.cairn.admin.answer;

/**
 * A user's choice of what one operator does with bad records. It replaces the choice in the job's
 * code.
 *
 * @param action FAIL, SKIP or DEAD_LETTER
 * @param limit how many bad records in a row the operator tolerates
 */
public record BadRecordRule(String operator, String action, long limit, String who) {}
