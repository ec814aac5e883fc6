package io.cairn.admin.answer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent progress of a job, as the points of a chart with the oldest point first. The points
 * are stored as three parallel lists of numbers. That is more compact than a list of objects, and
 * one answer may cover hundreds of jobs.
 *
 * @param everyMillis the time between two points
 * @param newestAgoMillis the age of the last point
 * @param recordsPerSecond the rate at which the job's sources emitted records; an element is null
 *     if the rate is unknown
 * @param left the lag of the job's sources, in a unit that they choose; an element is null if they
 *     do not report it
 */
public record RecentProgress(
    long everyMillis,
    long newestAgoMillis,
    List<@Nullable Long> recordsPerSecond,
    List<@Nullable Long> left,
    List<Integer> busyPercent) {}
