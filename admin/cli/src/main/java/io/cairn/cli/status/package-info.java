/**
 * The command {@code cairn status}, which shows the whole cluster on one screen, with the alarms
 * first.
 *
 * <p>This package knows the records of the admin API. It does not decide what is an alarm. The
 * coordinators do that, so that all clients show the same alarms. {@code StatusReader} reads the
 * status, and {@code StatusLines} renders it without side effects. Begin reading at {@link
 * io.cairn.cli.status.StatusCommand}.
 */
@NullMarked
package io.cairn.cli.status;

import org.jspecify.annotations.NullMarked;
