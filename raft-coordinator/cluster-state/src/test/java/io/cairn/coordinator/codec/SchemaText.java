package io.cairn.coordinator.codec;

import io.cairn.coordinator.codec.Schema.Member;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a {@link Schema} in the protobuf language. */
final class SchemaText {
  private static final String HEAD =
      """
      // What Cairn's coordinators store: entries of the Raft log (LogEntry), records of a state
      // snapshot (SnapshotRecord), and the metadata of a checkpoint (StoredMetadata). formats.md
      // describes the files around these messages.
      //
      // Generated from the Java types that the comments name; their Javadoc explains the fields.
      // Do not edit it. To generate it again, run:
      //   COMMAND
      //
      // level N     It is written only when the cluster has format level N or higher. Without this
      //             remark, it has the level of the field that holds its message, at least 1.
      // ignorable   It may be written at lower levels too; older releases skip it without harm.
      // absent: N   A message without the field means N, not 0.

      syntax = "proto3";

      package cairn.stored;
      """;

  private SchemaText() {}

  /** The whole file; {@code command} is the one that generates it. */
  static String of(Schema schema, String command) {
    StringBuilder text = new StringBuilder(HEAD.replace("COMMAND", command));
    for (Schema.Type type : schema.types().values()) {
      text.append("\n// ").append(type.origin()).append('\n');
      type.notStored().forEach(each -> text.append("// Not stored: ").append(each).append('\n'));
      text.append(type.isEnum() ? enumeration(type) : message(type));
    }
    return text.toString();
  }

  private static String enumeration(Schema.Type type) {
    String prefix = "  " + SchemaBuilder.snakeCase(type.name()).toUpperCase(Locale.ROOT) + "_";
    StringBuilder text = new StringBuilder("enum " + type.name() + " {\n");
    text.append(prefix).append("UNSPECIFIED = 0;\n");
    type.members().forEach(constant -> text.append(prefix).append(assignment(constant)));
    return text.append("}\n").toString();
  }

  private static String message(Schema.Type type) {
    StringBuilder text = new StringBuilder("message " + type.name() + " {\n");
    for (String oneOf : type.members().stream().map(Member::oneOf).distinct().toList()) {
      List<Member> fields =
          type.members().stream().filter(field -> field.oneOf().equals(oneOf)).toList();
      if (oneOf.isEmpty()) {
        fields.forEach(field -> text.append("  ").append(field(field)));
      } else {
        text.append("  oneof ").append(oneOf).append(" {\n");
        fields.forEach(field -> text.append("    ").append(field(field)));
        text.append("  }\n");
      }
    }
    if (!type.reserved().isEmpty()) {
      text.append("  reserved ").append(type.reserved()).append(";\n");
    }
    return text.append("}\n").toString();
  }

  private static String field(Member field) {
    Schema.Shape shape = field.shape();
    String label = shape.repeated() ? "repeated " : shape.absent() == 0 ? "" : "optional ";
    return label + shape.type() + " " + assignment(field);
  }

  private static String assignment(Member member) {
    List<String> remarks = new ArrayList<>();
    if (member.level().number() > FormatLevel.FIRST) {
      remarks.add("level " + member.level().number());
    }
    if (member.level().ignorable()) {
      remarks.add("ignorable");
    }
    if (member.shape().absent() != 0) {
      remarks.add("absent: " + member.shape().absent());
    }
    String comment = remarks.isEmpty() ? "" : "  // " + String.join(", ", remarks);
    return member.name() + " = " + member.number() + ";" + comment + "\n";
  }
}
