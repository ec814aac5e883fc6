package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import java.io.IOException;

/** Says that stored values can be converted only by code of the job that is not at hand. */
@Internal
public final class MissingCodeException extends IOException {
  private static final long serialVersionUID = 1L;

  MissingCodeException(String what) {
    super(what);
  }

  static String function(Schema from) {
    return "the function migratedFrom " + Shapes.title(from);
  }

  static String serializer(Schema schema) {
    return "the serializer of " + Shapes.title(schema);
  }
}
