/**
 * The protobuf messages that Cairn's processes exchange and log. The subpackage {@code channel}
 * sends such messages over TCP.
 */
@NullMarked
package io.cairn.protocol;

import org.jspecify.annotations.NullMarked;
