package io.cairn.formats;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.lang.model.SourceVersion;

/** Writes the records of Java that hold the rows of a file. Of one thread. */
final class JavaSource {
  private static final int LINE = 80;

  /** No component of a record can be called so. */
  private static final Set<String> TAKEN =
      Set.of(
          "clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

  /** Records by their names, those that another one holds before it. */
  private final Map<String, String> records = new LinkedHashMap<>();

  private final Map<RecordType, String> names = new LinkedHashMap<>();

  /** Settings for columns whose components cannot be called like them. */
  private final StringBuilder titles = new StringBuilder();

  /**
   * All records, each in its lines, and how the file is read with them.
   *
   * @param file its name
   * @param format {@code Csv} and so on
   * @param settings that follow
   */
  static String of(String file, RecordType type, String format, String settings) {
    JavaSource source = new JavaSource();
    int end = file.indexOf('.', 1);
    String name = (end < 0 ? file : file.substring(0, end)).replaceFirst("^[^\\p{L}]+", "");
    boolean says = !name.isEmpty() && !name.startsWith("part-"); // else many programs call one so
    source.add(says ? capital(identifier(name, 0)) : "Row", type, true);
    return String.join("\n\n", source.records.values())
        + "\n\n"
        + format
        + ".of("
        + source.names.get(type)
        + ".class)"
        + source.titles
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
        titles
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

  /** A type of Java by its simple name. */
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

  /** What a column's type is called for a person. */
  static String shown(String column, ValueType type) {
    return new JavaSource().typeOf(column, type);
  }

  /** In the way of Java, without what {@link ColumnNames} leaves out. */
  private static String identifier(String name, int index) {
    StringBuilder identifier = new StringBuilder();
    for (String word : name.split("[^\\p{L}\\p{M}\\p{N}]+", -1)) {
      boolean loud = word.equals(word.toUpperCase(Locale.ROOT));
      String plain = loud ? word.toLowerCase(Locale.ROOT) : word;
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
