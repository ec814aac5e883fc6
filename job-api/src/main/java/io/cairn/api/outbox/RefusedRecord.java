package io.cairn.api.outbox;

/**
 * A record that the store has refused. The outbox passes it back to the store, which writes it to
 * its own table or topic for dead letters.
 *
 * @param record the staged record
 * @param position the record's place in its outbox, which no other record shares
 * @param error the store's error message for the record
 * @param <R> the type of the staged record
 */
public record RefusedRecord<R>(R record, String position, String error) {}
