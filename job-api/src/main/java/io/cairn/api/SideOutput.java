package io.cairn.api;

/**
 * A side output: an additional output of an operator or a source, which may have another record
 * type. Typical uses are late records and alerts. Define it once, and use it both in the operator
 * and in the job's definition:
 *
 * <pre>{@code
 * static final SideOutput<Complaint> COMPLAINTS = new SideOutput<>("complaints", Complaint.class);
 *
 * out.emit(COMPLAINTS, new Complaint(record));      // in the operator
 * orders.side(COMPLAINTS).sink("complaints", …);    // in the definition
 * }</pre>
 *
 * <p>If no operator reads a side output, its records are dropped.
 *
 * @param id the id, which must be unique among the side outputs of an operator
 * @param <S> the record type
 */
public record SideOutput<S>(String id, Serializer<S> serializer) {
  /** Makes a side output for records of this class. */
  public SideOutput(String id, Class<S> type) {
    this(id, Serializers.of(type));
  }
}
