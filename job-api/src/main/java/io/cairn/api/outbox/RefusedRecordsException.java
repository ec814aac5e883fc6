package io.cairn.api.outbox;

import java.util.List;

/**
 * Thrown by {@link OutboxStore#write} when the store refuses certain records because of what is in
 * them, and would take the others. Nothing of the transaction is committed. The outbox then calls
 * {@link OutboxStore#takeOver}, and writes the transaction again without these records if the job's
 * {@link io.cairn.api.BadRecordPolicy} allows that.
 *
 * <p>A store names at least one record. It should name all that it can find cheaply, because each
 * round sends the other records again.
 */
public final class RefusedRecordsException extends Exception {
  private static final long serialVersionUID = 1L;

  private final List<Refusal> refusals;

  /**
   * One refused record.
   *
   * @param index of the record among those given to {@code write}, from 0
   * @param reason says why to everybody who can see the cluster's alarms, so it holds none of the
   *     record's values
   * @param detail the store's own words, which may quote the record; only dead letters hold them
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
