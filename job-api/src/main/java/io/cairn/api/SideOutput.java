package io.cairn.api;

/**
 * A second way out of an operator or a source, for records of another type: broken ones, late ones,
 * those for somebody else. Made once and used in both places:
 *
 * <pre>{@code
 * static final SideOutput<Complaint> COMPLAINTS =
 *     new SideOutput<>("complaints", Serializers.records(Complaint.class));
 *
 * out.emit(COMPLAINTS, new Complaint(record));              // in the operator
 * orders.side(COMPLAINTS).sink("complaints", 1, …);         // in the definition
 * }</pre>
 *
 * <p>What nobody reads is dropped.
 *
 * @param id unique among those of an operator
 * @param <S> the record type
 */
public record SideOutput<S>(String id, Serializer<S> serializer) {
  /** Makes a side output for records of this class. */
  public SideOutput(String id, Class<S> type) {
    this(id, Serializers.of(type));
  }
}
