package io.cairn.admin.answer;

/**
 * A report that the leader changes too often, although no machine has failed. Each leader is
 * healthy, but it is replaced because its messages arrive too late.
 *
 * @param leaders the number of leaders that started in the last minute
 * @param latestMillis the longest delay with which a message from another coordinator reached this
 *     replica in that minute
 * @param what a readable description of the problem, its cause and the remedy
 */
public record Churn(int leaders, long latestMillis, String what) {}
