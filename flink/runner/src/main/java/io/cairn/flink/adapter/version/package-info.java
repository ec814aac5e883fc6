/**
 * The layer over what differs between the versions of Flink. This variant is for Flink 2. The
 * module {@code flink/runner-1.20} has classes with the same names, and compiles the rest of the
 * runner against them. This package depends on no other package of the runner.
 */
@NullMarked
package io.cairn.flink.adapter.version;

import org.jspecify.annotations.NullMarked;
