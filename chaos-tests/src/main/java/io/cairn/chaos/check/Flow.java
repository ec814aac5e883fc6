package io.cairn.chaos.check;

import java.time.Duration;

/**
 * A measurement of how much output a job has produced. The job's input must be unbounded. If the
 * job has several failover regions, the measurement may cover just one of them.
 *
 * @param job the job's name
 * @param name the name of this output, which is unique in the chaos run
 * @param amount how much output there has been so far; it never decreases
 * @param committed true if the output appears when a checkpoint completes, false if it appears as
 *     soon as records are processed
 * @param silence the longest gap that the output can have in normal operation. Such a gap occurs
 *     when the input pauses, or when an operator holds a record back.
 */
public record Flow(String job, String name, long amount, boolean committed, Duration silence) {}
