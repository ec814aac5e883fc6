/**
 * The rules for the submission, the settings and the end of a job. They do not know what a pending
 * change does about any of that. Begin with {@link
 * io.cairn.coordinator.state.rules.jobs.SubmitRules} and {@link
 * io.cairn.coordinator.state.rules.jobs.JobRules}.
 */
@NullMarked
package io.cairn.coordinator.state.rules.jobs;

import org.jspecify.annotations.NullMarked;
