package io.cairn.chaos.workload;

import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.RunHistory;
import java.nio.file.Path;

/**
 * Holds what a {@link Workload} needs from the run.
 *
 * @param directory the directory for the workload's files
 * @param intervalMillis the checkpoint interval of the workload's jobs
 * @param standbyCopies the number of standby copies that the jobs get
 * @param defaultSettings whether the jobs keep the defaults of the other settings
 * @param seed the seed for the workload's random choices
 */
public record WorkloadContext(
    ChaosCluster cluster,
    Path directory,
    RunHistory runHistory,
    long intervalMillis,
    int standbyCopies,
    boolean defaultSettings,
    long seed) {}
