/**
 * Decodes the keyed state of Flink's operators for {@code cairn state}, with the serializers whose
 * snapshots are stored beside it. Begin reading at {@link
 * io.cairn.flink.adapter.inspect.StateDecoder}.
 */
@NullMarked
package io.cairn.flink.adapter.inspect;

import org.jspecify.annotations.NullMarked;
