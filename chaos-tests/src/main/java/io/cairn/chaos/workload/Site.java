package io.cairn.chaos.workload;

import io.cairn.chaos.scene.Chronicle;
import io.cairn.chaos.scene.LocalScene;
import java.nio.file.Path;

/**
 * Holds what a {@link Workload} needs from the run.
 *
 * @param directory the directory for the workload's files
 * @param intervalMillis the checkpoint interval of the workload's jobs
 * @param seed the seed for the workload's random choices
 */
public record Site(
    LocalScene scene, Path directory, Chronicle chronicle, long intervalMillis, long seed) {}
