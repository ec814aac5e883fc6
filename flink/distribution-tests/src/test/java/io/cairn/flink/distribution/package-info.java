/**
 * Tests Cairn with Flink's real distribution, whose jars differ from those that Maven has. Every
 * program and tool runs in a process of its own. Begin reading at {@link
 * io.cairn.flink.distribution.Installation}.
 */
package io.cairn.flink.distribution;
