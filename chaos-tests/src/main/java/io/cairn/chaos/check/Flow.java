package io.cairn.chaos.check;

import java.time.Duration;

/**
 * A measurement of the output of a job, or of one failover region of a job, whose input does not
 * end.
 *
 * @param job the job's name
 * @param name the name of this output, which is unique in the run
 * @param amount how much output there has been so far; it never decreases
 * @param committed true if the output appears when a checkpoint completes, false if it appears as
 *     soon as records are processed
 * @param silence how long a gap in the output may be without any fault, because the input pauses or
 *     an operator holds a record
 */
public record Flow(String job, String name, long amount, boolean committed, Duration silence) {}
