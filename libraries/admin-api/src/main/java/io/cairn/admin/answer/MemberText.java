package io.cairn.admin.answer;

/**
 * A thread dump, a recent log or a page of metrics.
 *
 * @param member the id of the coordinator or the agent that the text describes
 */
public record MemberText(String member, String text) {}
