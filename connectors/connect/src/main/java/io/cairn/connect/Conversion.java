package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records that a connector reads to the records of a job. Any thread may call {@link
 * #ignores}. Only the thread that runs the Cairn source may call the other methods.
 *
 * @param <T> the record type
 */
interface Conversion<T> {

  /**
   * Prepares the conversion before the connector starts. The conversion may add connector settings
   * that it relies on.
   */
  default void open(TaskContext context, Map<String, String> settings) {}

  /**
   * Returns whether a record serves only to advance the offsets, as a heartbeat does. Such a record
   * must not reach the connector's transforms. Any thread may call this method.
   */
  default boolean ignores(SourceRecord read) {
    return false;
  }

  /**
   * Converts one record.
   *
   * @param read the record as the connector returned it
   * @param transformed the result of the transforms, or null if they dropped the record
   * @return the job's record, or null to skip this record
   * @throws BadRecordException if this record cannot be used, but others can
   * @throws IOException if the job's results would be wrong without this record
   */
  @Nullable T convert(SourceRecord read, @Nullable SourceRecord transformed)
      throws IOException, InterruptedException;

  /**
   * Returns a conversion that calls the job's own code for every record that the transforms keep.
   */
  static <T> Conversion<T> by(Connector.Reading<T> reading) {
    return (read, transformed) -> {
      try {
        return transformed == null ? null : reading.read(transformed);
      } catch (InterruptedException | BadRecordException e) {
        throw e;
      } catch (Exception e) { // The job's code may refuse a record with any exception.
        throw new BadRecordException("the job's Reading threw " + e.getClass().getSimpleName(), e);
      }
    };
  }
}
