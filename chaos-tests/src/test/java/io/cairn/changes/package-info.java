/**
 * The random test of upgrades and rollbacks. {@code ChangeRun} plays a user who changes a job with
 * the shipped commands, and {@code RecordCount} counts every record of the output. Both know only
 * what a user can see, so they run on any {@code Testbed}. {@code SimulatedCluster} is the testbed
 * that needs no processes and no real time. On it, {@code OrderRun} also judges the order in which
 * an upsert sink gets the records of each key.
 */
package io.cairn.changes;
