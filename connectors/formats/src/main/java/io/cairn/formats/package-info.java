/**
 * File and message formats: CSV, JSON, Avro and Parquet. In all of them, the schema is a Java
 * record class. Begin reading at {@link io.cairn.formats.Csv} for files, or at {@link
 * io.cairn.formats.Messages} for messages.
 *
 * <p>This package holds the classes that jobs use, and the code for messages and the schema
 * registry. The packages below it are internal, and none of them depends on this one:
 *
 * <ul>
 *   <li>{@code mapping} converts between records and the raw values of files, for all formats.
 *   <li>{@code csv} is Cairn's own CSV parser and writer.
 *   <li>{@code json}, {@code avro} and {@code parquet} connect the mapping to Jackson and to the
 *       Avro and Parquet libraries.
 *   <li>{@code text} is shared by CSV and JSON Lines, and {@code binary} by Avro and Parquet.
 *   <li>{@code legacy} writes the Avro and Parquet schemas of release 0.2.0.
 *   <li>{@code guess} proposes a record class for a file, for {@code cairn file show}.
 * </ul>
 *
 * <p>The agent provides these packages and their libraries, as it does the job API. A job's jar
 * does not need to contain them.
 */
@NullMarked
package io.cairn.formats;

import org.jspecify.annotations.NullMarked;
