/**
 * A job that recommends pages from the browsing history of all visitors. Begin reading at {@link
 * io.cairn.examples.recommendations.SeenTogether}.
 */
@NullMarked
package io.cairn.examples.recommendations;

import org.jspecify.annotations.NullMarked;
