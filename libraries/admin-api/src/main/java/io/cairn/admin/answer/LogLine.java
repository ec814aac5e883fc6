package io.cairn.admin.answer;

/**
 * One log line.
 *
 * @param task the task's name, such as {@code count/3}; empty if the line belongs to no task
 * @param logger the logger's name; empty if the agent is older than release 0.5.0
 * @param text the message, which may span several lines, as a stack trace does. A viewer gets
 *     {@code …} in place of whatever may quote a record
 * @param leftOut how many of this agent's lines were dropped just before this one, because there
 *     were too many
 */
public record LogLine(
    long atMillis,
    String agent,
    String task,
    String level,
    String logger,
    String text,
    long leftOut) {}
