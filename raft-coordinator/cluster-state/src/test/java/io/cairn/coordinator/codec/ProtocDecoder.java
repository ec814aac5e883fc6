package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decodes stored bytes with protobuf's own library, by what protoc made of docs/coordinator.proto.
 * It fails on an unknown field or enum constant, and unless protobuf writes the very same bytes
 * again, which shows that types, packing and presence are right too. One thread.
 */
final class ProtocDecoder {
  /** Written by protobuf-maven-plugin before the tests are compiled. */
  private static final Path DESCRIPTOR = Path.of("target", "coordinator.binpb");

  private static final int MAGIC_BYTES = 8;

  private final FileDescriptor file = compiled();
  private final Schema schema = SchemaBuilder.stored();
  private final Set<FieldDescriptor> met = new HashSet<>();

  private static FileDescriptor compiled() {
    try {
      FileDescriptorSet set = FileDescriptorSet.parseFrom(Files.readAllBytes(DESCRIPTOR));
      return FileDescriptor.buildFrom(set.getFile(0), new FileDescriptor[0]);
    } catch (IOException | DescriptorValidationException e) {
      throw new IllegalStateException(
          "run: mvn -pl raft-coordinator/cluster-state -am generate-test-sources", e);
    }
  }

  DynamicMessage logEntry(byte[] entry) throws IOException {
    return decode("LogEntry", entry);
  }

  DynamicMessage metadata(byte[] sealed) throws IOException {
    return decode("StoredMetadata", content(sealed));
  }

  List<DynamicMessage> snapshot(byte[] sealed) throws IOException {
    return snapshotRecords(content(sealed));
  }

  /** Messages that each follow their length. */
  List<DynamicMessage> snapshotRecords(byte[] bytes) throws IOException {
    List<DynamicMessage> records = new ArrayList<>();
    CodedInputStream in = CodedInputStream.newInstance(bytes);
    while (!in.isAtEnd()) {
      records.add(decode("SnapshotRecord", in.readByteArray()));
    }
    return records;
  }

  /** What lies between the magic and the checksum. */
  private static byte[] content(byte[] sealed) {
    return Arrays.copyOfRange(sealed, MAGIC_BYTES, sealed.length - Integer.BYTES);
  }

  private DynamicMessage decode(String type, byte[] bytes) throws IOException {
    DynamicMessage message = DynamicMessage.parseFrom(file.findMessageTypeByName(type), bytes);
    requireKnown(message);
    assertArrayEquals(
        bytes, message.toByteArray(), () -> "protobuf writes other bytes: " + message);
    return message;
  }

  private void requireKnown(DynamicMessage message) {
    Set<Integer> unknown = message.getUnknownFields().asMap().keySet();
    if (!unknown.isEmpty()) {
      fail(message.getDescriptorForType().getName() + " has the unknown fields " + unknown);
    }
    for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
      met.add(field.getKey());
      for (Object value : values(field.getValue())) {
        if (value instanceof DynamicMessage inner) {
          requireKnown(inner);
        } else if (value instanceof EnumValueDescriptor constant && constant.getIndex() < 0) {
          fail(constant.getType().getName() + " has no constant " + constant.getNumber());
        }
      }
    }
  }

  /** The highest level of the fields and constants in a message, apart from ignorable fields. */
  int levelOf(DynamicMessage message) {
    int highest = FormatLevel.FIRST;
    for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
      Schema.Level level =
          level(message.getDescriptorForType().getName(), field.getKey().getNumber());
      if (level.ignorable()) {
        continue;
      }
      highest = Math.max(highest, level.number());
      for (Object value : values(field.getValue())) {
        if (value instanceof DynamicMessage inner && !field.getKey().isMapField()) {
          highest = Math.max(highest, levelOf(inner));
        } else if (value instanceof EnumValueDescriptor constant) {
          Schema.Level own = level(constant.getType().getName(), constant.getNumber());
          highest = Math.max(highest, own.number());
        }
      }
    }
    return highest;
  }

  private Schema.Level level(String type, int number) {
    return schema.types().get(type).member(number).orElseThrow().level();
  }

  private static List<?> values(Object field) {
    return field instanceof List<?> repeated ? repeated : List.of(field);
  }

  /** The fields of the schema that none of the decoded messages had. */
  Set<String> fieldsNeverMet() {
    Set<String> names = new TreeSet<>();
    file.getMessageTypes().stream()
        .flatMap(type -> type.getFields().stream())
        .filter(field -> !met.contains(field))
        .forEach(field -> names.add(field.getContainingType().getName() + "." + field.getName()));
    return names;
  }
}
