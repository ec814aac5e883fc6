package io.cairn.storage.blob;

import java.io.IOException;
import java.util.EnumSet;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Options.CreateOpts;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;

/**
 * Creates and publishes files on a file system that has atomic renames, such as HDFS. To
 * <i>publish</i> a file is to give it its final name, unless that name is taken.
 */
final class RenamedFiles implements FileWriting {

  private static final int BUFFER_BYTES = 64 << 10;

  /**
   * SYNC_BLOCK makes a DataNode sync each block before it reports the block as complete. Calling
   * hsync before closing would not be enough, because it syncs only the last block.
   */
  private static final EnumSet<CreateFlag> FLAGS =
      EnumSet.of(CreateFlag.CREATE, CreateFlag.SYNC_BLOCK);

  private final FileSystem fileSystem;
  private final FileContext context;
  private final FsPermission permission;

  /**
   * Whether the file system is a ViewFs mount table. The {@code FileSystem} API of ViewFs ignores
   * SYNC_BLOCK, so files are then created through Hadoop's other API, {@code FileContext}.
   */
  private final boolean mounted;

  RenamedFiles(FileSystem fileSystem, FileContext context) {
    this.fileSystem = fileSystem;
    this.context = context;
    this.permission =
        FsPermission.getFileDefault().applyUMask(FsPermission.getUMask(fileSystem.getConf()));
    this.mounted = fileSystem.getScheme().equals("viewfs");
  }

  @Override
  public FSDataOutputStream create(Path file) throws IOException {
    short replication = fileSystem.getDefaultReplication(file);
    long blockSize = fileSystem.getDefaultBlockSize(file);
    if (mounted) {
      return context.create(
          file,
          FLAGS,
          CreateOpts.createParent(),
          CreateOpts.perms(FsPermission.getFileDefault()),
          CreateOpts.bufferSize(BUFFER_BYTES),
          CreateOpts.repFac(replication),
          CreateOpts.blockSize(blockSize));
    }
    return fileSystem.create(file, permission, FLAGS, BUFFER_BYTES, replication, blockSize, null);
  }

  @Override
  public void publish(Path source, Path target) throws IOException {
    if (!target.getParent().equals(source.getParent())) {
      fileSystem.mkdirs(target.getParent());
    }
    // Unlike FileSystem.rename, this call never overwrites the target on any file system.
    context.rename(source, target, Options.Rename.NONE);
  }
}
