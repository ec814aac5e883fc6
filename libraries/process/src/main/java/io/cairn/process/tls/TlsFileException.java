package io.cairn.process.tls;

/**
 * Thrown when a file named in the configuration section {@code tls} cannot be used. The message is
 * one line for the user.
 */
public final class TlsFileException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String key;

  TlsFileException(String key, String what) {
    super(what);
    this.key = key;
  }

  /**
   * Returns the name of the setting that refers to the unusable file: {@code certificate}, {@code
   * key} or {@code authorities}.
   */
  public String key() {
    return key;
  }
}
