package io.cairn.formats.guess;

import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.ValueType;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.lang.model.SourceVersion;

/**
 * Generates the Java source of record classes for the rows of a file. This class is not
 * thread-safe.
 */
public final class JavaSource {
  private static final int LINE = 80;

  /** The names that Java forbids for record components. */
  private static final Set<String> TAKEN =
      Set.of(
          "clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

  /**
   * The source of each record class, by its name. A nested record comes before the record that uses
   * it.
   */
  private final Map<String, String> records = new LinkedHashMap<>();

  private final Map<RecordType, String> names = new LinkedHashMap<>();

  /**
   * The generated calls of the format's {@code columnName} method. Such a call is needed for each
   * column whose name cannot be turned into a matching Java identifier.
   */
  private final StringBuilder columnNameCalls = new StringBuilder();

  /**
   * Returns the source of all record classes, followed by the expression that creates the format.
   *
   * @param file the name of the file. The outermost record class is named after it.
   * @param format the simple name of the format class, such as {@code Csv}
   * @param settings the method calls to append to the expression that creates the format
   */
  public static String of(String file, RecordType type, String format, String settings) {
    JavaSource source = new JavaSource();
    int end = file.indexOf('.', 1);
    String name = (end < 0 ? file : file.substring(0, end)).replaceFirst("^[^\\p{L}]+", "");
    // Many programs name their output files "part-…", which says nothing about the content.
    boolean isDescriptive = !name.isEmpty() && !name.startsWith("part-");
    source.add(isDescriptive ? capital(identifier(name, 0)) : "Row", type, true);
    return String.join("\n\n", source.records.values())
        + "\n\n"
        + format
        + ".of("
        + source.names.get(type)
        + ".class)"
        + source.columnNameCalls
        + settings;
  }

  private String add(String wanted, RecordType type, boolean outermost) {
    String known = names.get(type);
    if (known != null) {
      return known;
    }
    String name = wanted;
    for (int i = 2; names.containsValue(name); i++) {
      name = wanted + i;
    }
    names.put(type, name);
    List<String> components = new ArrayList<>();
    ColumnNames columns = new ColumnNames(type.names());
    for (int i = 0; i < type.components().size(); i++) {
      RecordType.Component column = type.components().get(i);
      String component = identifier(column.name(), i);
      if (outermost && columns.find(component) != i) {
        component = "column" + (i + 1);
        columnNameCalls
            .append("\n    .columnName(\"")
            .append(component)
            .append("\", \"")
            .append(
                column
                    .name()
                    .replace("\\", "\\\\")
                    .replace("\"", "\\\"")
                    .replace("\n", "\\n")
                    .replace("\r", "\\r"))
            .append("\")");
      }
      components.add(typeOf(column.name(), column.type()) + " " + component);
    }
    String line = "record " + name + "(" + String.join(", ", components) + ") {}";
    records.put(
        name,
        line.length() <= LINE
            ? line
            : "record " + name + "(\n    " + String.join(",\n    ", components) + ") {}");
    return name;
  }

  /** Returns the simple Java name of a type, and generates any record classes that it needs. */
  private String typeOf(String column, ValueType type) {
    if (type instanceof ScalarType scalar) {
      return scalar.type().getSimpleName();
    } else if (type instanceof SequenceType list) {
      return "List<" + boxed(column, list.element()) + ">";
    } else if (type instanceof MapType map) {
      return "Map<" + boxed(column, map.key()) + ", " + boxed(column, map.value()) + ">";
    } else if (type instanceof RecordType record) {
      return add(capital(identifier(column, 0)), record, false);
    }
    return "Object";
  }

  private String boxed(String column, ValueType type) {
    return type instanceof ScalarType scalar
        ? MethodType.methodType(scalar.type()).wrap().returnType().getSimpleName()
        : typeOf(column, type);
  }

  /** Returns the Java type of a column as the preview shows it. */
  public static String shown(String column, ValueType type) {
    return new JavaSource().typeOf(column, type);
  }

  /**
   * Converts a column name to a Java identifier in camel case. It drops only characters that {@link
   * ColumnNames} ignores, so that the component still matches its column.
   */
  private static String identifier(String name, int index) {
    StringBuilder identifier = new StringBuilder();
    for (String word : name.split("[^\\p{L}\\p{M}\\p{N}]+", -1)) {
      boolean allCapitals = word.equals(word.toUpperCase(Locale.ROOT));
      String plain = allCapitals ? word.toLowerCase(Locale.ROOT) : word;
      identifier.append(identifier.length() == 0 ? small(plain) : capital(plain));
    }
    if (identifier.length() == 0) {
      return "column" + (index + 1);
    }
    if (!Character.isJavaIdentifierStart(identifier.charAt(0))) {
      identifier.insert(0, '_');
    }
    String known = identifier.toString();
    return TAKEN.contains(known) || !SourceVersion.isName(known) ? known + "_" : known;
  }

  private static String small(String word) {
    return word.isEmpty()
        ? word
        : word.substring(0, 1).toLowerCase(Locale.ROOT) + word.substring(1);
  }

  private static String capital(String word) {
    return word.isEmpty()
        ? word
        : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
