/**
 * Exactly-once output to any store that has transactions. Records are staged in the checkpoint.
 * When the checkpoint is complete, they are written to the store together with a mark that shows
 * how far the output has come.
 *
 * <p>This package knows no particular store, because connectors are separate modules. Begin reading
 * at {@link io.cairn.api.outbox.Outbox}. To write a connector, implement {@link
 * io.cairn.api.outbox.OutboxStore}.
 */
@NullMarked
package io.cairn.api.outbox;

import org.jspecify.annotations.NullMarked;
