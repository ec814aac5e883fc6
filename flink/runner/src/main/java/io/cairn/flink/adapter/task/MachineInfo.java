package io.cairn.flink.adapter.task;

import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.taskmanager.TaskManagerRuntimeInfo;

/** Describes Cairn's worker process to Flink's operators as if it were a TaskManager. */
final class MachineInfo implements TaskManagerRuntimeInfo {
  private final Configuration settings;
  private final Path scratchDirectory;

  MachineInfo(Configuration settings, Path scratchDirectory) {
    this.settings = settings;
    this.scratchDirectory = scratchDirectory;
  }

  @Override
  public Configuration getConfiguration() {
    return settings;
  }

  @Override
  public String[] getTmpDirectories() {
    return new String[] {scratchDirectory.toString()};
  }

  @Override
  public File getTmpWorkingDirectory() {
    return scratchDirectory.toFile();
  }

  @Override
  public boolean shouldExitJvmOnOutOfMemoryError() {
    return false;
  }

  /** Keeps the socket of a sink of {@code collect()} from being reached by other machines. */
  @Override
  public String getTaskManagerBindAddress() {
    return InetAddress.getLoopbackAddress().getHostAddress();
  }

  /** Returns the host's name. Enumerators use it to give a reader the splits that are near. */
  @Override
  public String getTaskManagerExternalAddress() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return InetAddress.getLoopbackAddress().getHostName();
    }
  }
}
