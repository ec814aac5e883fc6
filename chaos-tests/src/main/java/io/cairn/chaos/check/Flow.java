package io.cairn.chaos.check;

import java.time.Duration;

/**
 * Output of a job, or of one of its parts, while its input does not end.
 *
 * @param job its name
 * @param name of the job, or of the part
 * @param amount how much has come; it only grows
 * @param committed whether it comes by checkpoints; else as soon as records are processed
 * @param silence so long its input pauses, or an operator keeps a record
 */
public record Flow(String job, String name, long amount, boolean committed, Duration silence) {}
