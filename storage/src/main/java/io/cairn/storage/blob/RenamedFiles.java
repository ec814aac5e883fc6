package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.EnumSet;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.jspecify.annotations.Nullable;

/**
 * Creates and publishes files on a file system that has atomic renames, such as HDFS. To
 * <i>publish</i> a file is to give it its final name, unless that name is taken.
 */
final class RenamedFiles implements FileWriting {
  private static final int BUFFER_BYTES = 64 << 10;

  private final HadoopClient client;
  private final DirectoryLimit directories;

  private volatile @Nullable Path rootToCreate;

  /**
   * Creates the writing of one store.
   *
   * @param root a directory to create before the first file, or null. HDFS applies the umask only
   *     to a directory that is created by itself. The missing parents of a file get the permissions
   *     of the directory above them.
   */
  RenamedFiles(HadoopClient client, DirectoryLimit directories, @Nullable Path root) {
    this.rootToCreate = root;
    this.client = client;
    this.directories = directories;
  }

  /**
   * SYNC_BLOCK makes a DataNode sync each block before it reports the block as complete. Calling
   * hsync before closing would not be enough, because it syncs only the last block. The test of a
   * single DataNode must not be erasure-coded.
   */
  private static EnumSet<CreateFlag> flagsFor(Path file) {
    return EnumSet.of(
        CreateFlag.CREATE,
        file.getParent().getName().equals(DataNodeProbes.DIRECTORY)
            ? CreateFlag.SHOULD_REPLICATE
            : CreateFlag.SYNC_BLOCK);
  }

  @Override
  public FSDataOutputStream create(Path file) throws IOException {
    Path root = rootToCreate;
    if (root != null) {
      HadoopClient.Location directory = client.locate(root);
      directory.files().mkdirs(directory.path());
      rootToCreate = null;
    }
    HadoopClient.Location at = client.locate(file);
    return create(at.files(), at.path(), at.files().getDefaultBlockSize(at.path()));
  }

  static FSDataOutputStream create(FileSystem files, Path file, long blockBytes)
      throws IOException {
    return create(files, file, blockBytes, null);
  }

  static FSDataOutputStream create(
      FileSystem files, Path file, long blockBytes, Options.@Nullable ChecksumOpt checksums)
      throws IOException {
    FsPermission permission =
        FsPermission.getFileDefault().applyUMask(FsPermission.getUMask(files.getConf()));
    short replicas = files.getDefaultReplication(file);
    // A site's own class may know only the call without checksums.
    return checksums == null
        ? files.create(file, permission, flagsFor(file), BUFFER_BYTES, replicas, blockBytes, null)
        : files.create(
            file, permission, flagsFor(file), BUFFER_BYTES, replicas, blockBytes, null, checksums);
  }

  @Override
  public void publish(Path source, Path target) throws IOException {
    HadoopClient.Location from = client.target(source);
    HadoopClient.Location to = client.target(target);
    if (from.files().equals(to.files())) {
      publish(from.files(), from.path(), to.path());
    } else {
      publish(client.outermost(), source, target); // The mount table explains why it refuses.
    }
  }

  private void publish(FileSystem fileSystem, Path source, Path target) throws IOException {
    if (!target.getParent().equals(source.getParent())) {
      try {
        directories.observe(fileSystem.getFileStatus(target.getParent()));
      } catch (FileNotFoundException e) {
        fileSystem.mkdirs(target.getParent());
      }
    }
    try {
      // Unlike FileSystem.rename, this call never overwrites the target on any file system.
      FileUtil.rename(fileSystem, source, target, Options.Rename.NONE);
    } catch (IOException e) {
      directories.learnFrom(e);
      throw e;
    }
  }
}
