package io.cairn.api.outbox;

/**
 * A record that the store has refused, on its way to the store's place for dead letters.
 *
 * @param position names the record in its outbox; no other record has the same
 * @param error the store's own words on why it refused the record
 * @param <R> what is staged of a record
 */
public record RefusedRecord<R>(R record, String position, String error) {}
