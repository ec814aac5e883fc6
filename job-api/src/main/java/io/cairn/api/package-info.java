/**
 * The API with which Cairn's jobs are written.
 *
 * <p>A job implements {@link io.cairn.api.Job}, and defines its sources, transformations and sinks
 * with a {@link io.cairn.api.JobBuilder}:
 *
 * <pre>{@code
 * job.parallelism(2)
 *     .source("trips", kafka.source("trips", Messages.json(Trip.class)))
 *     .withWatermarks(Trip::started, ofMinutes(1))
 *     .filter(Trip::paid)
 *     .keyBy(Trip::station, String.class)
 *     .window(Windows.tumbling(ofHours(1)))
 *     .aggregate("hourly", count(), Departures::of, Departures.class)
 *     .sink("results", database.upsert(Departures.class, "departures", "station", "hour"));
 * }</pre>
 *
 * <p><b>Where to read on.</b> {@link io.cairn.api.Stream} and {@link io.cairn.api.KeyedStream} list
 * the transformations and the joins. {@link io.cairn.api.Windows} and {@link
 * io.cairn.api.Aggregates} cover windows. {@link io.cairn.api.KeyedOperator} gives your own code
 * keyed state and timers. To write a connector, implement {@link io.cairn.api.Source} or {@link
 * io.cairn.api.Sink}.
 *
 * <p><b>Null.</b> A record or a key must not be null. The components of a Java record may be null
 * on every edge and in state, but lists, sets and maps must not contain null. This rule is the same
 * in a cluster, in a local run and in tests. Aggregates skip null values.
 *
 * <p><b>Threads.</b> Agents run each operator as one or more tasks. Each task has its own instance
 * of the operator's code, and one thread calls all methods of that instance. Tasks that are
 * connected by forward edges may form an operator chain, which shares one thread.
 *
 * <p>This package does not depend on the runtime or on the coordinators.
 */
@NullMarked
package io.cairn.api;

import org.jspecify.annotations.NullMarked;
