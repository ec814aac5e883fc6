/**
 * The result of a run as a page and as JSON; it knows no cluster. Begin reading at {@link
 * io.cairn.chaos.report.HtmlReport}.
 */
@NullMarked
package io.cairn.chaos.report;

import org.jspecify.annotations.NullMarked;
