/**
 * The ids of the protocol, and the hashes by which replicas compare their states. Begin with {@link
 * io.cairn.coordinator.protocol.value.Hashed}.
 */
@NullMarked
package io.cairn.coordinator.protocol.value;

import org.jspecify.annotations.NullMarked;
