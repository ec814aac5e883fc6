package io.cairn.benchmarks.sqlcluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * An engine, and the settings of a job that choose how it keeps state. The setups take turns in
 * this order, in which those that are compared are close to each other.
 */
enum Setup {
  /** A job on Cairn that names the heap backend. SQL's own rows are copies there too. */
  CAIRN_HEAP("hashmap"),
  FLINK_HEAP("hashmap"),
  OLDER_HEAP("hashmap"),

  /** A job on Cairn that names RocksDB, and so has copies. */
  CAIRN_COPIES("rocksdb"),
  FLINK_ROCKSDB("rocksdb"),
  OLDER_COPIES("rocksdb"),

  /** RocksDB with what Cairn's store has: Bloom filters, LZ4, and timers in the heap. */
  FLINK_TUNED(
      "rocksdb",
      "state.backend.rocksdb.use-bloom-filter=true",
      "state.backend.rocksdb.compression.per.level=LZ4_COMPRESSION",
      "state.backend.rocksdb.compaction.level.use-dynamic-size=true",
      "state.backend.rocksdb.writebuffer.count=4",
      "state.backend.rocksdb.timer-service.factory=HEAP"),

  /** ForSt on the local disk. SQL does not use its asynchronous mode together with mini-batches. */
  FLINK_FORST(
      "forst",
      "state.backend.forst.primary-dir=local-dir",
      "state.backend.forst.use-bloom-filter=true",
      "state.backend.forst.compression.per.level=LZ4_COMPRESSION",
      "state.backend.forst.timer-service.factory=HEAP");

  final String backend;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> settings;

  Setup(String backend, String... settings) {
    this.backend = backend;
    this.settings = List.of(settings);
  }

  /** Returns the settings, each as {@code KEY=VALUE}. */
  Stream<String> settings() {
    return Stream.concat(Stream.of("state.backend.type=" + backend), settings.stream());
  }

  boolean isFlink() {
    return name().startsWith("FLINK");
  }

  /** Returns whether the engine is an older release of Cairn. */
  boolean isOlder() {
    return name().startsWith("OLDER");
  }
}
