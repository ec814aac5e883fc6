package io.cairn.encoding.typed;

import io.cairn.api.Internal;

/** A record cannot be serialized because one of its lists, sets or maps contains null. */
@Internal
public final class NullElementException extends NullPointerException {
  private static final long serialVersionUID = 1L;

  NullElementException() {
    super("a list, set or map in the record contains null; leave that element out");
  }
}
