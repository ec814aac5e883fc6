/**
 * The data plane, which carries buffers of records from task to task. All channels between two
 * agents share one connection in each direction. Channels within an agent use no connection.
 *
 * <p>This package knows a job's runs (attempts), edges and tasks only as numbers, and buffers only
 * as bytes. It must not depend on records, barriers, user code or coordinators. A channel delivers
 * its buffers in order, and loses none while both ends are alive. It never reconnects: when its
 * connection breaks, both ends are notified.
 *
 * <p>Begin with {@link io.cairn.agent.channel.DataPlane}, then read {@link
 * io.cairn.agent.channel.OutputChannel} and {@link io.cairn.agent.channel.InputChannel}. {@link
 * io.cairn.agent.channel.DataFrame} describes the wire format.
 */
@NullMarked
package io.cairn.agent.channel;

import org.jspecify.annotations.NullMarked;
