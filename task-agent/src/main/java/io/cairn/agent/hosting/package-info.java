/**
 * Starts and stops tasks, as deployments and job views say. Begin with {@link
 * io.cairn.agent.hosting.HostedJobs} and {@link io.cairn.agent.hosting.AttemptHost}.
 */
@NullMarked
package io.cairn.agent.hosting;

import org.jspecify.annotations.NullMarked;
