package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Optional;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.hdfs.CannotObtainBlockLengthException;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.util.DataChecksum;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link OpenFile} in HDFS. The NameNode learns the length of such a file only when it is
 * closed. Until then readers ask the DataNodes, and the NameNode does not replace lost replicas. A
 * writer that fails therefore has the NameNode close the file, which HDFS calls <i>recovering its
 * lease</i>.
 */
final class HdfsOpenFile extends OpenFile {
  private static final Logger LOG = LoggerFactory.getLogger(HdfsOpenFile.class);

  /**
   * A recovery begins with a DataNode's next heartbeat, so it takes about 3 s. This allows 20 s.
   */
  private static final int RECOVERY_POLLS = 200;

  private static final long POLL_MILLIS = 100;

  private final DistributedFileSystem files;
  private final Path file;
  private final FSDataOutputStream stream;
  private final HadoopOutput out;
  private final HdfsWrite write;
  private boolean closed;

  private HdfsOpenFile(
      DistributedFileSystem files,
      Path file,
      FSDataOutputStream stream,
      HdfsWatch.Watched watched) {
    this.files = files;
    this.file = file;
    this.stream = stream;
    this.out = new HadoopOutput(files, file, stream, watched);
    this.write = watched.write();
    write.checksAtSyncs();
  }

  /** Creates the file, unless it would be erasure-coded or outside HDFS. */
  static Optional<OpenFile> create(HadoopClient client, HdfsWatch watch, Path path)
      throws IOException {
    HadoopClient.Location at = client.locate(path);
    if (!(at.files() instanceof DistributedFileSystem hdfs)
        || hdfs.getDefaultBlockSize(at.path()) % SYNC_UNIT != 0) {
      return Optional.empty();
    }
    FSDataOutputStream stream =
        RenamedFiles.create(
            hdfs,
            at.path(),
            hdfs.getDefaultBlockSize(at.path()),
            new Options.ChecksumOpt(DataChecksum.Type.DEFAULT, SYNC_UNIT));
    HdfsWatch.Watched watched = null;
    try {
      watched = stream.hasCapability(StreamCapabilities.HSYNC) ? watch.watch(path, stream) : null;
    } finally {
      if (watched == null) {
        new HadoopOutput(hdfs, at.path(), stream, null).abort();
      }
    }
    return watched == null
        ? Optional.empty()
        : Optional.of(new HdfsOpenFile(hdfs, at.path(), stream, watched));
  }

  /**
   * Opens any file for reading. DataNodes that have restarted do not tell the length of a file that
   * was open, so its lease is then recovered. That keeps all synced bytes, and fails a writer that
   * is still alive.
   */
  static FSDataInputStream open(FileSystem files, Path file) throws IOException {
    try {
      return files.open(file);
    } catch (CannotObtainBlockLengthException e) {
      if (!(files instanceof DistributedFileSystem hdfs)
          || !file.getName().contains(AppendingStore.MARK)) {
        throw e;
      }
      LOG.info("recovering the lease of {}, because no DataNode tells its length", file);
      boolean closed = hdfs.recoverLease(file);
      for (int polls = 0; !closed && polls < RECOVERY_POLLS; polls++) {
        DataNodeProbes.pause(POLL_MILLIS);
        closed = hdfs.isFileClosed(file);
      }
      return files.open(file);
    }
  }

  /** Has the NameNode close any file, and returns whether it is closed by now. */
  static boolean closeForWriter(HadoopClient client, Path path) throws IOException {
    HadoopClient.Location at = client.locate(path);
    try {
      return !(at.files() instanceof DistributedFileSystem hdfs)
          || hdfs.isFileClosed(at.path())
          || hdfs.recoverLease(at.path());
    } catch (FileNotFoundException e) {
      return true;
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
  }

  @Override
  public void sync() throws IOException {
    if (paddingAfter(stream.getPos()) != 0) {
      throw new IllegalStateException(file + " cannot be synced at " + stream.getPos() + " bytes");
    }
    out.sync();
    write.afterSync();
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      try {
        out.close();
      } catch (IOException e) {
        recover();
        throw e;
      }
    }
  }

  private void recover() {
    try {
      boolean unused = files.recoverLease(file);
    } catch (IOException e) {
      LOG.debug("{} stays open until the leader has it closed: {}", file, e.toString());
    }
  }

  @Override
  public void abort() {
    try {
      close();
    } catch (IOException e) {
      LOG.debug("cannot close {}: {}", file, e.toString());
    }
  }
}
