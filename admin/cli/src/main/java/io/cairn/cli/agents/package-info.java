/**
 * The commands that list, drain and remove agents.
 *
 * <p>This package knows the records of the HTTP API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.agents.AgentDrainCommand}.
 */
@NullMarked
package io.cairn.cli.agents;

import org.jspecify.annotations.NullMarked;
