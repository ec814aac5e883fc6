package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The counts of a job's checkpoints. The last four fields use Flink's names. */
public record CheckpointCounts(
    long completed,
    long aborted,
    int inProgress,
    long failed,
    @JsonProperty("in_progress") int inProgressToo,
    long total,
    long restored) {}
