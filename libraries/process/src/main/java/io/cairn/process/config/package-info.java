/**
 * Reads the YAML configuration file of a process. Every error names the file, line and key.
 *
 * <p>This package works on YAML's node tree and never lets the YAML library construct objects.
 * Constructing objects would lose the line numbers and could load arbitrary classes. The package
 * must not define any configuration keys, because each kind of process reads its own keys. Begin
 * reading at {@link io.cairn.process.config.ConfigSection}.
 */
@NullMarked
package io.cairn.process.config;

import org.jspecify.annotations.NullMarked;
