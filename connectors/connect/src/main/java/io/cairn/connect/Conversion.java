package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.TaskContext;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * Makes a job's records of those that a connector reads. Of the task's thread, but for {@link
 * #ignores}.
 *
 * @param <T> the record type
 */
interface Conversion<T> {

  /** Called before the connector starts. It may add the settings that it relies on. */
  default void open(TaskContext context, Map<String, String> settings) {}

  /** Whether a record only moves the offsets, so that transforms do not see it. Any thread. */
  default boolean ignores(SourceRecord read) {
    return false;
  }

  /**
   * Converts one record.
   *
   * @param read as the connector gave it
   * @param transformed what the transforms made of it; null if they dropped it
   * @return null to leave it out
   * @throws BadRecordException if this record cannot be used, but others can
   * @throws IOException if the job would be wrong without this record
   */
  @Nullable T convert(SourceRecord read, @Nullable SourceRecord transformed)
      throws IOException, InterruptedException;

  /** Converts by the job's own code, which sees every record. */
  static <T> Conversion<T> by(Connector.Reading<T> reading) {
    return (read, transformed) -> {
      try {
        return transformed == null ? null : reading.read(transformed);
      } catch (InterruptedException | BadRecordException e) {
        throw e;
      } catch (Exception e) { // each reading has its own way to refuse
        throw new BadRecordException("the job's Reading threw " + e.getClass().getSimpleName(), e);
      }
    };
  }
}
