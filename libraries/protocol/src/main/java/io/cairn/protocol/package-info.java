/**
 * The protobuf messages that Cairn's processes send to each other or write to the Raft log. The
 * subpackage {@code channel} sends such messages over TCP.
 */
@NullMarked
package io.cairn.protocol;

import org.jspecify.annotations.NullMarked;
