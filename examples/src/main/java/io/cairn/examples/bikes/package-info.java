/**
 * Two jobs in event time on the trips of a bike-share system. Begin reading at {@link
 * io.cairn.examples.bikes.Stations}.
 */
@NullMarked
package io.cairn.examples.bikes;

import org.jspecify.annotations.NullMarked;
