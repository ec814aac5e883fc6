package io.cairn.admin.answer;

/**
 * One log line.
 *
 * @param task the task's name, such as {@code count/3}; empty if the line belongs to no task
 * @param text the message, which may span several lines, as a stack trace does
 * @param leftOut how many of this agent's lines were dropped just before this one, because there
 *     were too many
 */
public record LogLine(
    long atMillis, String agent, String task, String level, String text, long leftOut) {}
