package io.cairn.api.outbox;

/**
 * A record that an external store has refused. The {@link Outbox} sink passes it back to the store,
 * which writes it to its own table or topic for dead letters.
 *
 * @param record the record, in the form in which it was offered to the store
 * @param position the record's place in the sink's output, which no other record shares
 * @param error the store's error message for the record
 * @param <R> the type of the record
 */
public record RefusedRecord<R>(R record, String position, String error) {}
