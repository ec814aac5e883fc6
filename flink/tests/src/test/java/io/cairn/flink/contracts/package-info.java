/**
 * Tests single contracts of Flink that neither Flink's own tests nor the random programs reach. The
 * jobs run in this process, and report to static fields.
 */
package io.cairn.flink.contracts;
