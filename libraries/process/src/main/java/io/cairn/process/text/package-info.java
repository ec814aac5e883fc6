/**
 * Prepares text for people: it shortens a failure to a line, hides records and passwords, and makes
 * control characters visible.
 *
 * <p>This package must not depend on coordinators, agents or jobs. Begin reading at {@link
 * io.cairn.process.text.PrivateText}.
 */
@NullMarked
package io.cairn.process.text;

import org.jspecify.annotations.NullMarked;
