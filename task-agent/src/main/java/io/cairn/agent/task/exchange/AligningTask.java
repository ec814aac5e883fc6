package io.cairn.agent.task.exchange;

/**
 * Describes a task that is aligning barriers: it has read a checkpoint's barrier from some of its
 * input channels and waits for the others. The agent reports this, so that users can see why a
 * checkpoint is slow.
 *
 * @param task the task's number in the job
 * @param blockedChannels the number of channels that the task does not read until all barriers have
 *     arrived
 * @param inputChannels the number of the task's input channels, which is greater than {@code
 *     blockedChannels}
 * @param awaitedTask the number of the task that sends on the first channel that is not blocked yet
 */
public record AligningTask(
    int task, long checkpointId, int blockedChannels, int inputChannels, int awaitedTask) {}
