package io.cairn.storage.blob;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.viewfs.ViewFileSystem;
import org.apache.hadoop.fs.viewfs.ViewFileSystemOverloadScheme;
import org.apache.hadoop.hdfs.DFSClient;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.ViewDistributedFileSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store's client of a Hadoop file system. The site's settings alone choose its classes. The calls
 * of each client of HDFS that is found inside pass through {@link NameNodeCalls}.
 *
 * <p>Hadoop's mount tables lose what a blob store relies on. They drop the flags of {@code create},
 * and have no atomic rename that refuses an existing target. {@link ViewDistributedFileSystem} even
 * leaves the link's own path out of such a rename. This class therefore looks each path up in the
 * table, and the store calls the HDFS behind it directly. This class is thread-safe.
 */
final class HadoopClient implements Closeable {
  /** A link may lead to another table. This limit ends a cycle of such links. */
  private static final int MAX_LINKS = 8;

  private static final Set<Class<?>> HADOOPS_TABLES =
      Set.of(
          ViewFileSystem.class,
          ViewFileSystemOverloadScheme.class,
          ViewDistributedFileSystem.class);

  private static final Logger LOG = LoggerFactory.getLogger(HadoopClient.class);

  /** The classes of which this process has said that it cannot watch them. */
  private static final Set<String> UNWATCHED = ConcurrentHashMap.newKeySet();

  /** A path with the file system that understands it. */
  record Location(FileSystem files, Path path) {}

  private final FileSystem outermost;
  private final Map<Long, PipelineListener> openFiles;
  private final boolean verifies;

  /** A table opens each of its targets once, when the first path leads there. */
  private final Set<FileSystem> prepared = ConcurrentHashMap.newKeySet();

  /**
   * Opens a client that is not shared with other stores, so that it can be closed.
   *
   * @param openFiles the files that are being written, by their ids
   * @param verifies whether reads verify Hadoop's checksums
   */
  HadoopClient(
      URI root, Configuration settings, Map<Long, PipelineListener> openFiles, boolean verifies)
      throws IOException {
    this.outermost = FileSystem.newInstance(root, settings);
    this.openFiles = openFiles;
    this.verifies = verifies;
    if (!verifies) {
      outermost.setVerifyChecksum(false);
    }
  }

  /** Returns the file system of the store's root, which may be a mount table. */
  FileSystem outermost() {
    return outermost;
  }

  /**
   * Returns where to read or create a file. A site's own subclass of a mount table may do more than
   * look up paths, so it gets these calls itself.
   */
  Location locate(Path path) throws IOException {
    Location target = target(path);
    return HADOOPS_TABLES.contains(outermost.getClass()) ? target : new Location(outermost, path);
  }

  /** Follows a path into HDFS. It returns a path that does not lead there as it is. */
  Location target(Path path) throws IOException {
    Location given = new Location(outermost, path);
    Location at = given;
    for (int links = 0; links < MAX_LINKS; links++) {
      ViewFileSystem table = HdfsInternals.mountTable(unwrapped(at.files())).orElse(null);
      if (table == null) {
        if (!"hdfs".equals(at.files().getUri().getScheme())) {
          return given;
        }
        prepare(at.files());
        return at;
      }
      at = HdfsInternals.follow(table, at.path()).orElse(null);
      if (at == null) {
        return given;
      }
    }
    throw new IOException("the links for " + path + " form a cycle; correct the mount tables");
  }

  private static FileSystem unwrapped(FileSystem files) {
    return files instanceof FilterFileSystem filter ? unwrapped(filter.getRawFileSystem()) : files;
  }

  private void prepare(FileSystem hdfs) {
    if (prepared.contains(hdfs)) {
      return;
    }
    synchronized (this) {
      if (!prepared.contains(hdfs)) {
        if (!verifies) {
          hdfs.setVerifyChecksum(false);
        }
        watch(hdfs);
        prepared.add(hdfs);
      }
    }
  }

  private void watch(FileSystem hdfs) {
    DFSClient client =
        unwrapped(hdfs) instanceof DistributedFileSystem inner ? inner.getClient() : null;
    if (client != null) {
      boolean mayLag = NameNodeCalls.mayLag(outermost.getConf(), hdfs.getUri());
      HdfsInternals.intercept(client, new NameNodeCalls(client.getNamenode(), openFiles, mayLag));
    } else if (UNWATCHED.add(hdfs.getClass().getName())) {
      LOG.warn(
          "the DataNodes of {} cannot be watched through the site's class {}, so bad DataNodes are"
              + " not avoided, replicas are not counted, and observer NameNodes must not be used;"
              + " to change that, set fs.hdfs.impl to {} under 'hadoop'",
          hdfs.getUri(),
          hdfs.getClass().getName(),
          DistributedFileSystem.class.getName());
    }
  }

  @Override
  public void close() throws IOException {
    outermost.close();
  }
}
