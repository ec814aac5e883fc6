package io.cairn.formats.parquet;

import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The Java classes of the columns in a Parquet file that was written by Cairn 0.2.0. That release
 * stored times as plain numbers. To preserve their meaning, it listed their Java classes in an Avro
 * schema in the file's metadata. This class is immutable.
 *
 * @param classes the class names, by column path. A path has a dot before each name, as in {@code
 *     .order.time}.
 */
public record LegacyTypes(Map<String, String> classes) {
  static final LegacyTypes NONE = new LegacyTypes(Map.of());

  private static final String KEY = "parquet.avro.schema";
  private static final String CLASS = "java-class";

  /**
   * Limits the recursion, because a schema may be recursive. Real records are not nested this
   * deeply.
   */
  private static final int DEEPEST = 16;

  /** Reads the classes from the key-value metadata of a file. */
  public static LegacyTypes of(Map<String, String> metadata) {
    String schema = metadata.get(KEY);
    if (schema == null || !schema.contains(CLASS)) {
      return NONE;
    }
    Map<String, String> classes = new HashMap<>();
    collect("", new Schema.Parser().parse(schema), classes, 0);
    return new LegacyTypes(classes);
  }

  private static void collect(String path, Schema schema, Map<String, String> into, int depth) {
    String name = schema.getProp(CLASS);
    if (name != null) {
      into.put(path, name);
    }
    if (depth > DEEPEST) {
      return;
    }
    switch (schema.getType()) {
      case UNION -> schema.getTypes().forEach(one -> collect(path, one, into, depth + 1));
      case ARRAY -> collect(path, schema.getElementType(), into, depth + 1);
      case MAP -> collect(path, schema.getValueType(), into, depth + 1);
      case RECORD ->
          schema
              .getFields()
              .forEach(
                  field -> collect(path + "." + field.name(), field.schema(), into, depth + 1));
      default -> {}
    }
  }

  /** Returns the class name of a column's values, or null if the file does not record it. */
  public @Nullable String of(String path) {
    return classes.get(path);
  }
}
