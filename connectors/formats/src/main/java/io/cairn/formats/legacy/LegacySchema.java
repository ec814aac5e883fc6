package io.cairn.formats.legacy;

import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.avro.AvroMapper;
import com.fasterxml.jackson.dataformat.avro.AvroSchema;
import com.fasterxml.jackson.dataformat.avro.jsr310.AvroJavaTimeModule;
import io.cairn.formats.json.JacksonMappers;
import java.io.IOException;
import org.apache.avro.Schema;

/**
 * The Avro schema that release 0.2.0 derived from a record class, for both Avro and Parquet files.
 * This class is immutable.
 *
 * @param writer encodes records with that schema
 */
record LegacySchema(Schema schema, ObjectWriter writer) {

  /**
   * Derives the schema of a record class.
   *
   * @throws IllegalArgumentException if a component has a type that release 0.2.0 did not support
   */
  static LegacySchema of(Class<? extends Record> type) {
    AvroMapper mapper = JacksonMappers.build(AvroMapper.builder(), new AvroJavaTimeModule());
    try {
      AvroSchema schema = mapper.schemaFor(type);
      return new LegacySchema(schema.getAvroSchema(), mapper.writerFor(type).with(schema));
    } catch (IOException e) {
      throw new IllegalArgumentException(type.getName() + " has no schema in Avro", e);
    }
  }
}
