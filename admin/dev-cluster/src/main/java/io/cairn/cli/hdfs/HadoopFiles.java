package io.cairn.cli.hdfs;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * Reads the files of a directory with Hadoop's client. It uses none of Cairn's storage code, so it
 * can serve as an independent check of what Cairn wrote.
 */
public final class HadoopFiles {
  private HadoopFiles() {}

  /** Receives the files one by one. */
  @FunctionalInterface
  public interface Visitor {
    /** Reads one file. The visitor need not close the stream. */
    void visit(String name, InputStream content) throws IOException;
  }

  /**
   * Visits the regular files directly inside {@code directory}. Does nothing if the directory does
   * not exist.
   */
  public static void forEach(URI directory, Map<String, String> settings, Visitor visitor)
      throws IOException {
    Configuration conf = new Configuration();
    settings.forEach(conf::set);
    try (FileSystem files = FileSystem.newInstance(directory, conf)) {
      Path path = new Path(directory);
      if (!files.exists(path)) {
        return;
      }
      for (FileStatus status : files.listStatus(path)) {
        if (status.isFile()) {
          try (InputStream content = files.open(status.getPath())) {
            visitor.visit(status.getPath().getName(), content);
          }
        }
      }
    }
  }
}
