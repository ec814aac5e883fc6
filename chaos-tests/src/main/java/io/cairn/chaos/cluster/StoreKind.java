package io.cairn.chaos.cluster;

/** The blob stores on which a chaos run can keep its checkpoints. */
public enum StoreKind {
  /** A local directory. */
  FILE,
  /** An HDFS in processes of its own. */
  HDFS,
  /** An S3 server in the harness's own process. */
  S3
}
