package io.cairn.admin.answer;

/**
 * A part of what a job answers to its client.
 *
 * @param found false if no agent has the answer, for example because the job is restarting
 * @param data the page, in Base64
 * @param size the size of the whole answer in bytes
 * @param checksum the CRC-32C of the whole answer
 */
public record AnswerPage(boolean found, String data, int size, long checksum) {}
