/**
 * Configures how a process logs: as plain text or JSON, and to dedicated files.
 *
 * <p>This is the only package that knows Logback. All other code logs through SLF4J. This package
 * must not know what is logged.
 *
 * <p>Begin reading at {@link io.cairn.process.logging.LogFormat}. {@link
 * io.cairn.process.logging.LogFields} lists the fields of JSON lines.
 */
@NullMarked
package io.cairn.process.logging;

import org.jspecify.annotations.NullMarked;
