package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;

/**
 * A user reports the result of a job's backup. The copy is made outside the cluster, so this event
 * is all that the cluster knows of it. Repeating the event does no harm.
 */
@Field(value = 45, level = 13, feature = "recording a backup")
public record BackupEnded(@Field(1) JobId job, @Field(2) boolean succeeded) implements Event {}
