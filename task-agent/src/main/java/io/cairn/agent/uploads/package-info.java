/**
 * The agent's part of the checkpoint protocol, as a state machine without I/O, threads or clocks.
 * It decides what to upload, which base to build on, what to acknowledge and what to drop.
 *
 * <p>The agent, the simulator and the protocol's checker all run {@link
 * io.cairn.agent.uploads.JobUploads}. They differ only in how they carry out its actions.
 */
@NullMarked
package io.cairn.agent.uploads;

import org.jspecify.annotations.NullMarked;
