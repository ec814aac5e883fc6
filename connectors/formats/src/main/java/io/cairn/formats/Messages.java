package io.cairn.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.avro.AvroOutput;
import io.cairn.formats.json.JacksonMappers;
import io.cairn.formats.mapping.RecordMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.Schema;

/**
 * Provides {@linkplain MessageForm message forms} for JSON, Avro, text and raw bytes. A form
 * converts between one record and the bytes of one message, such as a Kafka message.
 *
 * <p>The methods return suppliers of forms. These suppliers know the class of their records, so a
 * job need not name a serializer for a source that uses them. The exception is {@link #of}, whose
 * supplier does not know the class.
 */
public final class Messages {

  private Messages() {}

  /** Reads a record from its bytes. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(byte[] bytes) throws Exception;
  }

  /**
   * Returns the form for JSON objects. Fields are matched to the Java record's components by name,
   * ignoring case, spaces, dashes and underscores. Other fields are skipped. A missing field is
   * read as null. The exception is a field whose component is a primitive or is {@link Required}:
   * if it is missing, the message is reported as broken.
   */
  public static <T extends Record> Supplier<MessageForm<T>> json(Class<T> type) {
    return json(type, Spelling.standard());
  }

  /**
   * Returns the form for JSON objects. It uses the given notation for dates and other values that
   * the messages hold as JSON strings.
   */
  public static <T extends Record> Supplier<MessageForm<T>> json(Class<T> type, Spelling spelling) {
    RecordMapping<T> mapping = Mappings.of(type).spelling(spelling.rules());
    return new TypedForms<>(type, () -> new JsonMessage<>(mapping, JacksonMappers.json()));
  }

  /**
   * Returns the form for Avro records in binary encoding, without a header. All messages are read
   * with the given schema. Messages are written with the schema from {@link #avroSchema}.
   *
   * @param schema the writer's schema of the incoming messages, as JSON
   * @throws IllegalArgumentException if the schema lacks the field for a component, unless that
   *     component is an {@code Optional}
   */
  public static <T extends Record> Supplier<MessageForm<T>> avro(Class<T> type, String schema) {
    RecordMapping<T> mapping = Mappings.of(type).inColumns(true);
    Schema written = new Schema.Parser().parse(schema);
    return new TypedForms<>(type, () -> new AvroMessage<>(mapping, written));
  }

  /**
   * Returns the Avro schema that Cairn derives from a record class, as JSON. Pass it to {@link
   * #avro}, or to other programs that read the messages.
   */
  public static String avroSchema(Class<? extends Record> type) {
    return AvroOutput.of(Mappings.of(type).inColumns(true)).schema().toString();
  }

  /** Returns the form for UTF-8 text. */
  public static Supplier<MessageForm<String>> text() {
    return new TypedForms<>(String.class, of(Messages::text, text -> text.getBytes(UTF_8)));
  }

  private static String text(byte[] bytes) throws BrokenRecordException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw BrokenMessage.because("it is not valid UTF-8 text");
    }
  }

  /** Returns the form that passes the bytes of a message through unchanged. */
  public static Supplier<MessageForm<byte[]>> bytes() {
    return new TypedForms<>(byte[].class, of(bytes -> bytes, bytes -> bytes));
  }

  /**
   * Returns a form that is made of two functions, for example for protobuf: {@code
   * Messages.of(Order::parseFrom, Order::toByteArray)}. Both functions must be thread-safe.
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
}
