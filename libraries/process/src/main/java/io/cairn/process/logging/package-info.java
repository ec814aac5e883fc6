/**
 * Configures how a process logs. The log is either plain text or JSON, and some lines can go to
 * dedicated files.
 *
 * <p>This is the only package that depends on Logback. All other code logs through SLF4J. This
 * package must not depend on the content of the log lines.
 *
 * <p>Begin reading at {@link io.cairn.process.logging.LogFormat}. {@link
 * io.cairn.process.logging.LogFields} lists the fields of JSON lines.
 */
@NullMarked
package io.cairn.process.logging;

import org.jspecify.annotations.NullMarked;
