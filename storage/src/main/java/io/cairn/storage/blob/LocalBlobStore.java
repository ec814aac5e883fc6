package io.cairn.storage.blob;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A blob store in a local directory. This class is thread-safe.
 *
 * <p>It does not use Hadoop's local file system, because that adds {@code .crc} files, does not
 * sync directories and overwrites the target of a rename. This class syncs each file and then its
 * directory.
 *
 * <p>To <i>publish</i> a file is to give it its final name, unless that name is taken. This class
 * publishes a file by creating a hard link with the new name and then removing the old name. The
 * kernel rejects the link if the new name exists.
 */
final class LocalBlobStore implements BlobStore {

  private static final FileAttribute<?>[] NO_LIMIT = {};

  private final Path root;

  /** The most that a new file or directory permits. The umask takes away more. */
  private final FileAttribute<?>[] ofFiles;

  private final FileAttribute<?>[] ofDirectories;

  LocalBlobStore(Path root) {
    this(root, false);
  }

  /**
   * Creates a store.
   *
   * @param closed whether new files and directories are closed to users outside their group
   */
  LocalBlobStore(Path root, boolean closed) {
    this.root = root.toAbsolutePath().normalize();
    this.ofFiles = closed ? permitting("rw-rw----") : NO_LIMIT;
    this.ofDirectories = closed ? permitting("rwxrwx---") : NO_LIMIT;
  }

  private static FileAttribute<?>[] permitting(String permissions) {
    return new FileAttribute<?>[] {
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
    };
  }

  @Override
  public BlobOutput create(String path) throws IOException {
    Path file = resolve(path);
    createParents(file);
    FileChannel channel =
        FileChannel.open(
            file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ofFiles);
    return new LocalOutput(file, channel);
  }

  @Override
  public BlobInput open(String path) throws IOException {
    return open(path, resolve(path), false);
  }

  @Override
  public BlobInput openForeign(String path) throws IOException {
    return open(path, root.resolve(BlobPath.checkForeign(path)), true);
  }

  private static BlobInput open(String path, Path file, boolean foreign) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("is a directory: " + path);
    }
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    return new LocalInput(file, channel, channel.size(), foreign);
  }

  @Override
  public boolean exists(String path) {
    return Files.exists(resolve(path), LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public void publish(String from, String to) throws IOException {
    Path source = resolve(from);
    Path target = resolve(to);
    if (!Files.isRegularFile(source)) {
      throw new NoSuchFileException(from);
    }
    createParents(target);
    Files.createLink(target, source);
    syncDirectory(parentOf(target));
    // A crash before this line leaves the file under both names. A repeated call then reports that
    // the target exists.
    Files.deleteIfExists(source);
  }

  /**
   * Moves the file in one step. After a crash between the two steps of {@link #publish}, a reader
   * could take the target away, and the next call would publish the file again. The price is that
   * of two files which get the same name at the same moment, the later one wins.
   */
  @Override
  public void publishOnce(String from, String to) throws IOException {
    Path source = resolve(from);
    Path target = resolve(to);
    if (!Files.isRegularFile(source) || exists(to)) {
      BlobStore.super.publishOnce(from, to);
      return;
    }
    createParents(target);
    try {
      Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException e) {
      if (!exists(to)) {
        throw e;
      }
    }
    syncDirectory(parentOf(target));
  }

  @Override
  public boolean delete(String path) throws IOException {
    Path file = resolve(path);
    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("is a directory: " + path);
    }
    return Files.deleteIfExists(file);
  }

  @Override
  public boolean deleteTree(String path) throws IOException {
    Path top = resolve(path);
    if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    Files.walkFileTree(top, new Deletion());
    return true;
  }

  @Override
  public List<BlobInfo> list(String directory) throws IOException {
    try {
      return listForeign(directory).stream()
          .map(one -> new BlobInfo(one.path(), one.length(), one.directory()))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  @Override
  public List<ForeignFile> listForeign(String directory) throws IOException {
    Path path = root.resolve(BlobPath.checkDirectory(directory));
    List<ForeignFile> entries = new ArrayList<>();
    try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
      for (Path child : children) {
        BasicFileAttributes attributes;
        try {
          attributes = Files.readAttributes(child, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
          continue; // The file was deleted after the directory was read.
        }
        boolean isDirectory = attributes.isDirectory();
        String name = root.relativize(child).toString();
        long length = isDirectory ? 0 : attributes.size();
        long modified = attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS);
        entries.add(new ForeignFile(name, length, isDirectory, modified, false));
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    entries.sort(Comparator.comparing(ForeignFile::path));
    return List.copyOf(entries);
  }

  @Override
  public void close() {}

  private Path resolve(String path) {
    return root.resolve(BlobPath.check(path));
  }

  /** Creates the missing parent directories of a file and makes each of them durable. */
  private void createParents(Path file) throws IOException {
    Path parent = parentOf(file);
    if (!Files.isDirectory(parent)) {
      createParents(parent);
      try {
        Files.createDirectories(parent, parent.startsWith(root) ? ofDirectories : NO_LIMIT);
      } catch (FileAlreadyExistsException e) {
        // Callers would take that exception to mean that their own file exists.
        throw (IOException)
            new FileSystemException(parent.toString(), null, "Not a directory").initCause(e);
      }
      syncDirectory(parentOf(parent));
    }
  }

  private static Path parentOf(Path path) {
    Path parent = path.getParent();
    return parent == null ? path : parent;
  }

  private static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  private static final class Deletion extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.deleteIfExists(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
        throws IOException {
      if (failure != null) {
        throw failure;
      }
      Files.deleteIfExists(directory);
      return FileVisitResult.CONTINUE;
    }
  }

  private static final class LocalOutput extends BlobOutput {
    private final Path file;
    private final FileChannel channel;

    LocalOutput(Path file, FileChannel channel) {
      this.file = file;
      this.channel = channel;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
    }

    @Override
    public void close() throws IOException {
      if (channel.isOpen()) {
        try (channel) {
          channel.force(true);
        }
        syncDirectory(parentOf(file));
      }
    }

    @Override
    public void abort() {
      if (channel.isOpen()) {
        try (channel) {
          Files.deleteIfExists(file);
        } catch (IOException e) {
          FailedCleanups.log("remove", file.toString(), e);
        }
      }
    }
  }

  /** Reads from a shared file channel, starting at a position. It never closes the channel. */
  private static final class SharedStream extends InputStream {
    private final FileChannel channel;
    private long position;

    SharedStream(FileChannel channel, long position) {
      this.channel = channel;
      this.position = position;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int read = channel.read(ByteBuffer.wrap(bytes, offset, length), position);
      position += Math.max(0, read);
      return read;
    }

    @Override
    public long skip(long count) throws IOException {
      long skipped = Math.max(0, Math.min(count, channel.size() - position));
      position += skipped;
      return skipped;
    }
  }

  /**
   * A file that is open for reading.
   *
   * @param foreign whether another program may rename, replace or delete the file. Streams then
   *     read from the channel that is already open, because the name may refer to a different file
   *     by now.
   */
  private record LocalInput(Path file, FileChannel channel, long length, boolean foreign)
      implements BlobInput {
    @Override
    public void readFully(long position, byte[] bytes, int offset, int length) throws IOException {
      readFully(position, ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void readFully(long position, ByteBuffer target) throws IOException {
      long at = position;
      while (target.hasRemaining()) {
        int read = channel.read(target, at);
        if (read < 0) {
          throw new EOFException(file + " ends at " + at);
        }
        at += read;
      }
    }

    @Override
    public InputStream stream(long from) throws IOException {
      if (foreign) {
        return new SharedStream(channel, from);
      }
      FileChannel own = FileChannel.open(file, StandardOpenOption.READ);
      return Channels.newInputStream(own.position(from));
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
