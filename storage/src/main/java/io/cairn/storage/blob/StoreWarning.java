package io.cairn.storage.blob;

/**
 * A trouble of a store that does not keep this process from using it yet.
 *
 * @param subject the server or the directory
 * @param what a few words that continue the subject, and that stay the same while the trouble lasts
 * @param why the evidence
 * @param next the step that an operator should take
 */
public record StoreWarning(String subject, String what, String why, String next) {
  /** A process reports at most so many warnings, which keeps its heartbeats small. */
  public static final int MAX_OF_PROCESS = 16;
}
