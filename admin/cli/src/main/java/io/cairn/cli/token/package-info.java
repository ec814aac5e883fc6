/**
 * The command {@code cairn token}, which manages the tokens of users and scripts, and creates the
 * shared secrets of processes. It works only on files, and needs no cluster.
 *
 * <p>Begin reading at {@link io.cairn.cli.token.TokenCommand}.
 */
@NullMarked
package io.cairn.cli.token;

import org.jspecify.annotations.NullMarked;
