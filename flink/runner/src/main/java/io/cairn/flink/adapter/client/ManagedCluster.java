package io.cairn.flink.adapter.client;

import java.util.Map;
import java.util.Properties;

/**
 * The further operations with which Flink's tools manage jobs that others have submitted. The rules
 * of {@link Cluster} apply.
 */
public interface ManagedCluster extends Cluster {
  Map<Long, Properties> flinkJobs() throws InterruptedException;

  String beginSavepoint(long job, boolean stop) throws InterruptedException;

  void deleteSavepoint(String path) throws InterruptedException;

  void drain(long job) throws InterruptedException;

  long checkpoint(long job, boolean full) throws InterruptedException;
}
