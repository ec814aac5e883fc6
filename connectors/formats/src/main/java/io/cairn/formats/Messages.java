package io.cairn.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.cairn.api.files.BrokenRecordException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.Schema;

/** The forms in which others send records, one by one. */
public final class Messages {

  private Messages() {}

  /** Reads a record from its bytes. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(byte[] bytes) throws Exception;
  }

  /**
   * Objects of JSON. Fields are known by the names of the record's components, however they are
   * written; others are left out, and a component whose field is missing is null, or broken if it
   * is a primitive.
   */
  public static <T extends Record> Supplier<MessageForm<T>> json(Class<T> type) {
    return json(type, Spelling.standard());
  }

  /** The same, with values written in some other way where they are texts in JSON. */
  public static <T extends Record> Supplier<MessageForm<T>> json(Class<T> type, Spelling spelling) {
    RecordMapping<T> mapping = Mappings.of(type).spelling(spelling);
    return new TypedForms<>(
        type,
        () ->
            new JsonMessage<>(mapping, Mappers.build(JsonMapper.builder(), new JavaTimeModule())));
  }

  /**
   * Records of Avro in its binary form, without a header, all of one schema. What is written has
   * that of {@link #avroSchema}.
   *
   * @param schema of those that are read, as Avro's JSON
   * @throws IllegalArgumentException if the schema lacks a component that is no {@code Optional}
   */
  public static <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type, String schema) {
    RecordMapping<T> mapping = Mappings.of(type).inColumns(true);
    Schema written = new Schema.Parser().parse(schema);
    return new TypedForms<>(type, () -> new AvroMessage<>(mapping, written));
  }

  /** The schema that a record has by itself, as Avro's JSON: for {@link #avro} and for others. */
  public static String avroSchema(Class<? extends Record> type) {
    return AvroOutput.of(Mappings.of(type).inColumns(true)).schema().toString();
  }

  /** Text in UTF-8. */
  public static Supplier<MessageForm<String>> text() {
    return new TypedForms<>(String.class, of(Messages::text, text -> text.getBytes(UTF_8)));
  }

  private static String text(byte[] bytes) throws BrokenRecordException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw BrokenMessage.because("it is no text in UTF-8");
    }
  }

  /** The bytes as they are. */
  public static Supplier<MessageForm<byte[]>> bytes() {
    return new TypedForms<>(byte[].class, of(bytes -> bytes, bytes -> bytes));
  }

  /**
   * Any other form, such as protobuf's: {@code Messages.of(Order::parseFrom, Order::toByteArray)}.
   *
   * @param read called by several threads, as is the other one
   */
  public static <T> Supplier<MessageForm<T>> of(Reader<T> read, Function<T, byte[]> write) {
    MessageForm<T> form =
        new MessageForm<>() {
          @Override
          public T read(byte[] bytes) throws Exception {
            return read.read(bytes);
          }

          @Override
          public byte[] write(T record) throws IOException {
            return write.apply(record);
          }
        };
    return () -> form;
  }

  /**
   * The former name of {@link #bytes}.
   *
   * @deprecated use {@link #bytes}
   */
  @Deprecated(since = "0.4.0")
  public static Supplier<MessageForm<byte[]>> octets() {
    return bytes();
  }
}
