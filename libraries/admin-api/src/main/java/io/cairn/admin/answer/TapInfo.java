package io.cairn.admin.answer;

/**
 * A tap that has been opened, with the bounds that apply to it.
 *
 * @param tap the tap's id
 */
public record TapInfo(
    String tap, long jobId, String job, String operator, int rate, long forMillis, int limit) {}
