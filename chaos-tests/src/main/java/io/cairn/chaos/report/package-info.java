/**
 * Renders the result of a run as HTML and as JSON. The package never contacts a cluster. Begin
 * reading at {@link io.cairn.chaos.report.HtmlReport}.
 */
@NullMarked
package io.cairn.chaos.report;

import org.jspecify.annotations.NullMarked;
