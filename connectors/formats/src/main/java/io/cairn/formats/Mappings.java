package io.cairn.formats;

import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.ValueTypes;
import java.lang.reflect.RecordComponent;

/** Creates the record mappings of the public formats, which respect {@link Required}. */
final class Mappings {
  private Mappings() {}

  static <T extends Record> RecordMapping<T> of(Class<T> type) {
    return RecordMapping.of(type, ValueTypes.of(type, Mappings::isRequired));
  }

  private static boolean isRequired(RecordComponent component) {
    return component.isAnnotationPresent(Required.class)
        || component.getDeclaringRecord().isAnnotationPresent(Required.class);
  }
}
