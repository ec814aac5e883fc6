/** A job that calls a service for each record, with many calls open at once. */
@NullMarked
package io.cairn.examples.links;

import org.jspecify.annotations.NullMarked;
