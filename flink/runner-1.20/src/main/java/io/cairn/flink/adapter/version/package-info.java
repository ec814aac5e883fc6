/**
 * The layer over what differs between the versions of Flink. This variant is for Flink 1.20. The
 * module {@code flink/runner} has the one for Flink 2, which documents the classes.
 */
@NullMarked
package io.cairn.flink.adapter.version;

import org.jspecify.annotations.NullMarked;
