package io.cairn.api.outbox;

import java.util.List;

/**
 * Thrown by {@link OutboxStore#write} when the store refuses certain records because of their
 * content, and would accept the others. The store must not commit any part of the transaction. If
 * the job's {@link io.cairn.api.BadRecordPolicy} allows it, the sink then calls {@link
 * OutboxStore#takeOver} and writes the other records again.
 *
 * <p>The exception must name at least one refused record. It should name all that the store can
 * find cheaply, because each further exception makes the sink send the other records once more.
 */
public final class RefusedRecordsException extends Exception {
  private static final long serialVersionUID = 1L;

  private final List<Refusal> refusals;

  /**
   * Describes one refused record.
   *
   * @param index the record's index among those given to {@code write}, counted from 0
   * @param reason why the record was refused. It appears in the cluster's alarms, so it must not
   *     contain values from the record.
   * @param detail the store's error message, which may quote the record. It appears only in dead
   *     letters.
   */
  public record Refusal(int index, String reason, String detail) {}

  public RefusedRecordsException(List<Refusal> refusals) {
    super(refusals.get(0).reason());
    this.refusals = List.copyOf(refusals);
  }

  public List<Refusal> refusals() {
    return refusals;
  }
}
