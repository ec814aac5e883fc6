package io.cairn.admin.answer;

/**
 * A problem that delays a job's output or makes it incomplete, or a problem of its standbys.
 *
 * @param kind the kind of its alarm
 * @param operator the affected operator; empty if the whole job is affected
 * @param next the remedy
 */
public record JobTrouble(
    String job,
    String kind,
    String operator,
    String severity,
    String what,
    String why,
    long forMillis,
    String next) {}
