package io.cairn.statereader.rows;

import java.io.IOException;

/** Says that one row, such as the list of one key, is larger than a reader may hold in memory. */
public final class RowTooLargeException extends IOException {
  private static final long serialVersionUID = 1L;

  RowTooLargeException(int maxBytes) {
    super("the state of one key has a value of more than " + (maxBytes >> 20) + " MiB");
  }
}
