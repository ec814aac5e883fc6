/**
 * The command {@code cairn bug-report}. Begin with {@link io.cairn.cli.report.ReportContent}, which
 * lists what is collected. This package redacts nothing itself, so it must ask only for answers
 * that the cluster has redacted.
 */
@NullMarked
package io.cairn.cli.report;

import org.jspecify.annotations.NullMarked;
