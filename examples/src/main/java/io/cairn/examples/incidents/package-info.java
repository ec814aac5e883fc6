/**
 * A job with a source and a sink of its own, which reports the errors in a log to the teams
 * concerned.
 *
 * <p>Begin reading at {@link io.cairn.examples.incidents.Incidents}.
 */
@NullMarked
package io.cairn.examples.incidents;

import org.jspecify.annotations.NullMarked;
