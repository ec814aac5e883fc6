/**
 * A job that raises an alert when an airport becomes congested. Begin reading at {@link
 * io.cairn.examples.traffic.CongestionAlerts}.
 */
@NullMarked
package io.cairn.examples.traffic;

import org.jspecify.annotations.NullMarked;
