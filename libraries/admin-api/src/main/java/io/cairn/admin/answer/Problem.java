package io.cairn.admin.answer;

/**
 * An HTTP error in the format of RFC 9457.
 *
 * @param type always {@code about:blank}, which means that the title is that of the HTTP status
 * @param title the HTTP status in words
 * @param status the HTTP status
 * @param detail what failed, with which value, and what to do; one line
 * @param code a stable identifier for programs, whose meaning never changes
 */
public record Problem(String type, String title, int status, String detail, String code) {}
