/**
 * The command {@code cairn dev}, which runs a local cluster with a job for experiments by hand or
 * by script.
 *
 * <p>Begin reading at {@link io.cairn.cli.dev.DevCommand}.
 */
@NullMarked
package io.cairn.cli.dev;

import org.jspecify.annotations.NullMarked;
