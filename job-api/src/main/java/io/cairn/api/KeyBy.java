package io.cairn.api;

import java.util.function.Function;

/**
 * Describes how to get the key of a record, and how to serialize that key.
 *
 * @param selector returns the key; its result must depend only on the record
 * @param serializer the serializer of the keys, which must write equal keys as equal bytes
 */
@Internal
public record KeyBy<T, K>(Function<? super T, ? extends K> selector, Serializer<K> serializer) {}
