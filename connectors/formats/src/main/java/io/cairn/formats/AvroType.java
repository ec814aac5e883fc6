package io.cairn.formats;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.avro.AvroMapper;
import com.fasterxml.jackson.dataformat.avro.AvroSchema;
import com.fasterxml.jackson.dataformat.avro.jsr310.AvroJavaTimeModule;
import java.io.IOException;
import org.apache.avro.Schema;

/**
 * The Avro schema that release 0.2.0 derived from a record class, for both Avro and Parquet files.
 * This class is immutable.
 *
 * @param writer encodes records with that schema
 */
record AvroType(Schema schema, ObjectWriter writer) {

  /**
   * Derives the schema of a record class.
   *
   * @throws IllegalArgumentException if a component has a type that release 0.2.0 did not support
   */
  static AvroType of(Class<? extends Record> type) {
    AvroMapper mapper = Mappers.build(AvroMapper.builder(), new AvroJavaTimeModule());
    try {
      AvroSchema schema = mapper.schemaFor(type);
      return new AvroType(schema.getAvroSchema(), mapper.writerFor(type).with(schema));
    } catch (IOException e) {
      throw new IllegalArgumentException(type.getName() + " has no schema in Avro", e);
    }
  }
}
