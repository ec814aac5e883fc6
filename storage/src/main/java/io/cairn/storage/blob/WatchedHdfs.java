package io.cairn.storage.blob;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.util.Progressable;

/**
 * Hadoop's client of HDFS, with its calls passing through {@link NameNodeCalls}. Hadoop creates
 * this class by its name, so it also serves the mount points of ViewFs. ViewFs passes on only the
 * simplest forms of {@code create} and {@code rename}, which therefore get the guarantees of a blob
 * store here.
 */
final class WatchedHdfs extends DistributedFileSystem {
  private static final List<String> CLASS_KEYS =
      List.of("fs.hdfs.impl", "fs.viewfs.overload.scheme.target.hdfs.impl");

  /**
   * A configuration that brings a store's open files to the clients that Hadoop creates from it.
   */
  static final class Settings extends Configuration {
    private final Map<Long, PipelineListener> files;

    Settings(URI root, Configuration given, Map<Long, PipelineListener> files) {
      super(given);
      this.files = files;
      // Behind ViewFs, no other class would sync the blocks.
      boolean mounted = root.getScheme().equals("viewfs");
      String hadoops = DistributedFileSystem.class.getName();
      for (String key : CLASS_KEYS) {
        if (mounted || getTrimmed(key, hadoops).equals(hadoops)) {
          set(key, WatchedHdfs.class.getName());
        }
      }
    }

    /** Opens a client that is not shared with other stores, so that it can be closed. */
    FileSystem open(URI root) throws IOException {
      FileSystem client = FileSystem.newInstance(root, this);
      if (client instanceof DistributedFileSystem ofSite && !(client instanceof WatchedHdfs)) {
        watch(ofSite);
      }
      return client;
    }

    private void watch(DistributedFileSystem hdfs) {
      DFSClient client = hdfs.getClient();
      HdfsInternals.intercept(
          client,
          new NameNodeCalls(
              client.getNamenode(), files, NameNodeCalls.mayLag(this, hdfs.getUri())));
    }
  }

  @Override
  public void initialize(URI uri, Configuration configuration) throws IOException {
    super.initialize(uri, configuration);
    if (configuration instanceof Settings settings) {
      settings.watch(this);
    }
  }

  @Override
  public FSDataOutputStream create(
      Path file,
      FsPermission permission,
      boolean overwrite,
      int bufferBytes,
      short replication,
      long blockBytes,
      Progressable progress)
      throws IOException {
    return create(
        file,
        permission,
        RenamedFiles.flagsFor(file),
        bufferBytes,
        replication,
        blockBytes,
        progress);
  }

  @Override
  public boolean rename(Path source, Path target) throws IOException {
    FileUtil.rename(this, source, target, Options.Rename.NONE);
    return true;
  }
}
