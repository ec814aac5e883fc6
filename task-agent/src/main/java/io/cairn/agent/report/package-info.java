/**
 * Tells the coordinators, the event history and the metrics what the tasks do. Begin with {@link
 * io.cairn.agent.report.AgentReporter}.
 */
@NullMarked
package io.cairn.agent.report;

import org.jspecify.annotations.NullMarked;
