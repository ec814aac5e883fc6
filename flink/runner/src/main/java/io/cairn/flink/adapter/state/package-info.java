/**
 * Keeps the keyed state and the timers of Flink's operators in the tables of a Cairn task. A table
 * is a sorted collection of key-value entries, called rows. The key of a row consists of a prefix
 * and a suffix. This package takes no snapshots, because Cairn's snapshots contain the tables. The
 * classes whose names begin with {@code Row} behave like Flink's RocksDB backend: values are
 * copies, and a map is iterated in the order of its serialized keys. Those whose names begin with
 * {@code Cached} behave like the heap backend, and write the same rows later.
 *
 * <p>Each state and each timer queue is one table. Its rows have the bytes of the entries of a
 * canonical savepoint, so that state can be imported and exported without deserializing values:
 *
 * <table>
 *   <caption>The rows of each kind of state</caption>
 *   <tr><th>State</th><th>Prefix</th><th>Suffix</th><th>Value</th></tr>
 *   <tr><td>value, reducing, aggregating</td><td>key, namespace</td><td></td><td>value</td></tr>
 *   <tr><td>list</td><td>key, namespace</td><td></td><td>a comma before each element</td></tr>
 *   <tr><td>map</td><td>key, namespace</td><td>map key</td><td>whether null, value</td></tr>
 *   <tr><td>queue</td><td></td><td>element</td><td></td></tr>
 * </table>
 *
 * <p>Only the task's thread may use the classes of this package. Begin reading at {@link
 * io.cairn.flink.adapter.state.KeyedBackends}.
 */
@NullMarked
package io.cairn.flink.adapter.state;

import org.jspecify.annotations.NullMarked;
