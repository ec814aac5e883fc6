package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CommonConfigurationKeysPublic;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FutureDataInputStreamBuilder;
import org.apache.hadoop.fs.Options.OpenFileOptions;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.UnsupportedFileSystemException;
import org.apache.hadoop.fs.permission.FsAction;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.client.HdfsDataInputStream;
import org.apache.hadoop.util.functional.FutureIO;

/**
 * A blob store on any Hadoop file system, such as HDFS or S3. This class is thread-safe.
 *
 * <p>{@link #DEFAULT_SETTINGS} shortens the timeouts of Hadoop's client. With Hadoop's defaults,
 * the client stalls for a minute when a DataNode dies, and it stalls forever when a NameNode hangs.
 * {@link HdfsWatch} deals with DataNodes that are frozen or slow.
 *
 * <p>When a NameNode dies, all writes in progress fail. The callers then have to write those files
 * again under new paths.
 */
final class HadoopBlobStore implements AppendingStore, ReplicatingStore, ObjectStore {

  /**
   * The size of an HDFS packet. This is four times Hadoop's default, so that fewer packets are
   * sent. Each packet costs a hand-over between two threads and an acknowledgement.
   */
  private static final int PACKET_BYTES = 256 << 10;

  /** The maximum number of unacknowledged packets. They use 8 MiB of memory per open file. */
  private static final int MAX_PACKETS = 32;

  /**
   * The client's timeouts and limits. The write timeout must stay far above the socket timeout. If
   * both were 4 s, the loss of one DataNode would fail the whole write, although the write could
   * continue with the other DataNodes.
   */
  static final Map<String, String> DEFAULT_SETTINGS =
      Map.ofEntries(
          Map.entry("dfs.client.socket-timeout", "4000"),
          Map.entry("dfs.datanode.socket.write.timeout", "60000"),
          // A write leaves a restarting DataNode behind at once, as it leaves a dead one.
          Map.entry("dfs.client.datanode-restart.timeout", "0"),
          Map.entry("ipc.client.connect.timeout", "2000"),
          Map.entry("ipc.client.connect.max.retries", "2"),
          Map.entry("ipc.client.connect.max.retries.on.timeouts", "1"),
          Map.entry("ipc.client.rpc-timeout.ms", "10000"),
          Map.entry("dfs.client.block.write.locateFollowingBlock.initial.delay.ms", "10"),
          Map.entry("dfs.client.block.write.locateFollowingBlock.retries", "10"),
          Map.entry("dfs.client-write-packet-size", Integer.toString(PACKET_BYTES)),
          Map.entry("dfs.client.write.max-packets-in-flight", Integer.toString(MAX_PACKETS)),
          Map.entry("dfs.client.block.write.replace-datanode-on-failure.best-effort", "true"),
          // The remaining settings are for S3. They buffer uploads on disk instead of in memory.
          // They also skip the requests for the marker objects with which Hadoop represents empty
          // directories.
          Map.entry("fs.s3a.fast.upload.buffer", "disk"),
          Map.entry("fs.s3a.multipart.size", "32M"),
          Map.entry("fs.s3a.performance.flags", "create,delete,mkdir"),
          Map.entry("fs.s3a.bulk.delete.page.size", "1000"),
          Map.entry("fs.s3a.input.stream.type", "classic"),
          Map.entry("fs.s3a.connection.timeout", "15s"),
          Map.entry("fs.s3a.connection.establish.timeout", "15s"),
          Map.entry("fs.s3a.connection.maximum", "64"),
          // The following settings control retries. S3Clients explains how long the retries last.
          Map.entry("fs.s3a.s3.client.factory.impl", "io.cairn.storage.blob.S3Clients"),
          Map.entry("fs.s3a.attempts.maximum", "8"),
          Map.entry("fs.s3a.retry.limit", "4"),
          Map.entry("fs.s3a.retry.throttle.limit", "4"));

  private final HadoopClient client;

  /** Deletions go through the mount table, if there is one, because it protects its links. */
  private final FileSystem fileSystem;

  /**
   * A second client of the same file system, which does not verify HDFS checksums when reading. It
   * is used to read files that contain their own checksums. HDFS checksums are still written for
   * those files, because DataNodes use them to detect and repair corrupt blocks.
   */
  private final HadoopClient unverified;

  private final FileWriting writing;
  private final Path root;

  private final HdfsWatch watch;

  private HadoopBlobStore(URI root, Configuration configuration) throws IOException {
    Map<Long, PipelineListener> files = new ConcurrentHashMap<>();
    this.root = new Path(root);
    this.client = new HadoopClient(root, configuration, files, true);
    this.fileSystem = client.outermost();
    try {
      this.watch = new HdfsWatch(client, this.root, files);
      this.writing =
          root.getScheme().equals("s3a")
              ? new ConditionalObjects(fileSystem)
              : new RenamedFiles(
                  client,
                  watch.directories(),
                  configuration.get(BlobStores.PRIVATE) == null ? null : this.root);
      this.unverified = new HadoopClient(root, configuration, files, false);
    } catch (IOException | RuntimeException e) {
      fileSystem.close();
      throw e;
    }
  }

  /**
   * Opens the store. During this call, the thread's context class loader is set to Cairn's class
   * loader. This is needed because the caller may be a task's thread. Such a thread normally has
   * the job's class loader, which cannot see Hadoop.
   */
  static HadoopBlobStore open(URI root, Map<String, String> settings) throws IOException {
    ClassLoader callers = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(HadoopBlobStore.class.getClassLoader());
    try {
      Configuration configuration = HadoopSettings.of(settings, DEFAULT_SETTINGS);
      // Without its own cache, ViewFs would share the clients of its mount points with other
      // stores.
      configuration.setBoolean("fs.viewfs.enable.inner.cache", true);
      configuration.set(CommonConfigurationKeysPublic.FS_DEFAULT_NAME_KEY, root.toString());
      // Hadoop's shutdown hook would close the client while Cairn's hook is still finishing
      // uploads.
      configuration.setBoolean(CommonConfigurationKeysPublic.FS_AUTOMATIC_CLOSE_KEY, false);
      // A umask in Cairn's own configuration is the user's choice for this store.
      if (settings.containsKey(BlobStores.PRIVATE)
          && !settings.containsKey(FsPermission.UMASK_LABEL)) {
        FsPermission site = FsPermission.getUMask(configuration);
        FsPermission.setUMask(
            configuration,
            new FsPermission(site.getUserAction(), site.getGroupAction(), FsAction.ALL));
      }
      if (!root.getScheme().equals("s3a")) {
        KerberosLogin.ensure(configuration);
      }
      HadoopUser.ensure();
      return new HadoopBlobStore(root, configuration);
    } catch (UnsupportedFileSystemException e) {
      throw missingConnector(root, e);
    } catch (RuntimeException e) {
      if (e.getCause() instanceof ClassNotFoundException) {
        throw missingConnector(root, e);
      }
      if (e.getCause() instanceof UnknownHostException) {
        throw new StoreNotReadyException(
            "the host "
                + root.getHost()
                + " is not known here (an HA nameservice needs hadoopConfDir)",
            e);
      }
      throw e;
    } finally {
      Thread.currentThread().setContextClassLoader(callers);
    }
  }

  private static IOException missingConnector(URI root, Exception cause) {
    return new IOException(
        "no connector is installed for "
            + root.getScheme()
            + "://; put the jars of its Hadoop connector into the directory lib",
        cause);
  }

  @Override
  public BlobOutput create(String path) throws IOException {
    return create(path, false);
  }

  @Override
  public BlobOutput createUnique(String path) throws IOException {
    return create(path, true);
  }

  private BlobOutput create(String path, boolean unique) throws IOException {
    Path file = resolve(path);
    try {
      FSDataOutputStream out = unique ? writing.createUnique(file) : writing.create(file);
      try {
        HadoopClient.Location at = client.locate(file);
        return new HadoopOutput(at.files(), at.path(), out, watch.watch(file, out));
      } catch (IOException e) {
        new HadoopOutput(fileSystem, file, out, null).abort();
        throw e;
      }
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path, path);
    }
  }

  @Override
  public boolean lacksReplicas(String path) {
    return watch.lacksReplicas(resolve(path));
  }

  @Override
  public boolean mayAppend() {
    return writing instanceof RenamedFiles;
  }

  @Override
  public boolean closeOpen(String path) throws IOException {
    try {
      return HdfsOpenFile.closeForWriter(client, resolve(path));
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path, path);
    }
  }

  @Override
  public Optional<OpenFile> createOpen(String path) throws IOException {
    try {
      return HdfsOpenFile.create(client, watch, resolve(path));
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path, path);
    }
  }

  @Override
  public BlobInput open(String path) throws IOException {
    return open(client, path, resolve(path));
  }

  @Override
  public BlobInput openForeign(String path) throws IOException {
    return open(client, path, new Path(root, BlobPath.checkForeign(path)));
  }

  @Override
  public BlobInput openSealed(String path) throws IOException {
    return open(unverified, path, resolve(path));
  }

  private BlobInput open(HadoopClient through, String path, Path named) throws IOException {
    try {
      HadoopClient.Location at = through.locate(named);
      FileSystem reader = at.files();
      Path file = at.path();
      if (writing instanceof ConditionalObjects) {
        return openObject(reader, file);
      }
      FSDataInputStream in = HdfsOpenFile.open(reader, file);
      try {
        return new HadoopInput(reader, file, in, lengthOf(reader, file, in));
      } catch (IOException e) {
        in.close();
        throw e;
      }
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path, path);
    }
  }

  /**
   * Opens an S3 object for random access, so that the client requests only the bytes being read.
   */
  private static BlobInput openObject(FileSystem reader, Path file) throws IOException {
    FileStatus status = reader.getFileStatus(file);
    FutureDataInputStreamBuilder builder = reader.openFile(file);
    builder.opt(
        OpenFileOptions.FS_OPTION_OPENFILE_READ_POLICY,
        OpenFileOptions.FS_OPTION_OPENFILE_READ_POLICY_RANDOM);
    builder.withFileStatus(status);
    return new HadoopInput(reader, file, FutureIO.awaitFuture(builder.build()), status.getLen());
  }

  /** Returns the length of an open file. On HDFS this needs no further request. */
  private static long lengthOf(FileSystem reader, Path file, FSDataInputStream in)
      throws IOException {
    return in instanceof HdfsDataInputStream opened
        ? opened.getVisibleLength()
        : reader.getFileStatus(file).getLen();
  }

  @Override
  public boolean exists(String path) throws IOException {
    try {
      HadoopClient.Location at = client.locate(resolve(path));
      return at.files().exists(at.path());
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path, path);
    }
  }

  @Override
  public void publish(String from, String to) throws IOException {
    Path source = resolve(from);
    Path target = resolve(to);
    try {
      writing.publish(source, target);
    } catch (IOException e) {
      throw HadoopFailures.translated(e, from, to);
    }
  }

  @Override
  public boolean delete(String path) throws IOException {
    return writing instanceof ConditionalObjects objects
        ? objects.delete(resolve(path))
        : fileSystem.delete(resolve(path), false);
  }

  @Override
  public boolean isFlat() {
    return writing instanceof ConditionalObjects;
  }

  @Override
  public void deleteAll(List<String> paths) throws IOException {
    if (writing instanceof ConditionalObjects objects) {
      objects.deleteAll(root, paths.stream().map(this::resolve).toList());
    } else {
      ObjectStore.deleteAll(this, paths);
    }
  }

  @Override
  public boolean deletesTreesAtOnce() {
    return fileSystem instanceof DistributedFileSystem;
  }

  @Override
  public boolean deleteTree(String path) throws IOException {
    return fileSystem.delete(resolve(path), true);
  }

  @Override
  public List<BlobInfo> list(String directory) throws IOException {
    BlobPath.checkDirectory(directory);
    Path path = directory.isEmpty() ? root : resolve(directory);
    FileStatus[] statuses;
    try {
      HadoopClient.Location at = client.locate(path);
      statuses = at.files().listStatus(at.path());
    } catch (FileNotFoundException e) {
      return List.of();
    } catch (IOException e) {
      throw HadoopFailures.translated(e, path.toString(), path.toString());
    }
    String prefix = directory.isEmpty() ? "" : directory + "/";
    List<BlobInfo> entries = new ArrayList<>(statuses.length);
    for (FileStatus status : statuses) {
      String name = prefix + status.getPath().getName();
      long length = status.isDirectory() ? 0 : status.getLen();
      entries.add(new BlobInfo(name, length, status.isDirectory()));
    }
    entries.sort(Comparator.comparing(BlobInfo::path));
    return List.copyOf(entries);
  }

  @Override
  public List<ForeignFile> listForeign(String directory) throws IOException {
    BlobPath.checkDirectory(directory);
    HadoopClient.Location at = client.target(directory.isEmpty() ? root : resolve(directory));
    return ForeignListing.of(at.files(), at.path(), directory.isEmpty() ? "" : directory + "/");
  }

  @Override
  public void close() throws IOException {
    watch.close();
    try (unverified) {
      fileSystem.close();
    }
  }

  private Path resolve(String path) {
    return new Path(root, BlobPath.check(path));
  }

  private record HadoopInput(FileSystem fileSystem, Path file, FSDataInputStream in, long length)
      implements BlobInput {

    /**
     * Reads the bytes and then releases the connection. An object store's client would otherwise
     * keep the connection until the file is closed. A restore has hundreds of files open, but the
     * client has only a few dozen connections.
     */
    @Override
    public void readFully(long position, byte[] bytes, int offset, int length) throws IOException {
      try {
        HdfsReads.steered(
            in,
            position,
            length,
            () -> {
              in.readFully(position, bytes, offset, length);
              return length;
            });
      } finally {
        if (!(in instanceof HdfsDataInputStream) && in.hasCapability(StreamCapabilities.UNBUFFER)) {
          in.unbuffer();
        }
      }
    }

    @Override
    public void readFully(long position, ByteBuffer target) throws IOException {
      if (in.hasCapability(StreamCapabilities.PREADBYTEBUFFER)) {
        HdfsReads.steered(
            in,
            position,
            target.remaining(),
            () -> {
              in.readFully(position, target);
              return 0;
            });
      } else {
        BlobInput.super.readFully(position, target);
      }
    }

    @Override
    public InputStream stream(long from) throws IOException {
      String name = file.getName();
      if (name.endsWith(AppendingStore.MARK) || name.endsWith(AppendingStore.MARK + ".seg")) {
        // During an append, the DataNodes tell different lengths. If the file were opened again,
        // it could therefore end before the length that the caller knows.
        return new PositionedStream(this, from);
      }
      FSDataInputStream own = fileSystem.open(file);
      try {
        own.seek(from);
        return new FilterInputStream(own) {
          @Override
          public int read() throws IOException {
            return HdfsReads.steered(own, own.getPos(), 1, own::read);
          }

          @Override
          public int read(byte[] bytes, int offset, int count) throws IOException {
            return HdfsReads.steered(
                own, own.getPos(), count, () -> own.read(bytes, offset, count));
          }
        };
      } catch (IOException e) {
        own.close();
        throw e;
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
