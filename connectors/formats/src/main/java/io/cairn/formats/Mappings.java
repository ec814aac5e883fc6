package io.cairn.formats;

import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.ValueTypes;
import java.lang.reflect.RecordComponent;

/**
 * Creates the {@link RecordMapping}s that the public format classes use. These mappings respect the
 * {@link Required} annotation.
 */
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
