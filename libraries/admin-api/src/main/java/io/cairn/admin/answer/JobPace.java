package io.cairn.admin.answer;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one job, as a row in the answer of {@code GET /movement}.
 *
 * @param told the summary in one line, as in {@link ProgressInfo}
 * @param recordsPerSecond the rate at which the job's sources emit records; absent while unknown
 * @param busiest the task that is busy for the largest share of its time; absent while unknown
 * @param left the lag of the job's sources, in a unit that they choose; absent if they do not
 *     report it
 * @param fallsBehind whether input arrives faster than the job reads it
 * @param behindMillis how far the job's watermark is behind the wall clock; absent without a
 *     watermark
 * @param aheadMillis how far the highest watermark of any task is ahead of the wall clock; absent
 *     if no watermark is ahead
 * @param delayed whether a problem delays the job's output; {@code told} then describes the problem
 * @param recent the recent history; only if it was requested
 */
@JsonInclude(NON_NULL)
public record JobPace(
    long id,
    String told,
    @Nullable Double recordsPerSecond,
    @Nullable String busiest,
    @Nullable Integer busyPercent,
    @Nullable Long left,
    @Nullable Long caughtUpInMillis,
    boolean fallsBehind,
    @Nullable Long behindMillis,
    @Nullable Long aheadMillis,
    boolean delayed,
    @Nullable RecentProgress recent) {}
