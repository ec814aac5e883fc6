/**
 * Answers what the leader asks on behalf of users: about this process, about keys, and for the
 * clients of jobs.
 */
@NullMarked
package io.cairn.agent.questions;

import org.jspecify.annotations.NullMarked;
