package io.cairn.storage.blob;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.hdfs.client.HdfsDataInputStream;
import org.apache.hadoop.hdfs.protocol.HdfsLocatedFileStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists a Hadoop directory whose files are <i>foreign</i>, which means that programs other than
 * Cairn write them. This class is thread-safe.
 *
 * <p>If a file is still open for writing, the length in an HDFS listing counts only its complete
 * HDFS blocks. This class therefore requests a listing with block locations, which shows which
 * files are open. It then asks separately for the current length of each open file.
 */
final class ForeignListing {
  private static final Logger log = LoggerFactory.getLogger(ForeignListing.class);

  private ForeignListing() {}

  /**
   * Implements {@link BlobStore#listForeign}.
   *
   * @param prefix the text to put before each file name
   */
  static List<ForeignFile> of(FileSystem files, Path directory, String prefix) throws IOException {
    List<ForeignFile> entries;
    try {
      entries = entries(files, directory, prefix);
    } catch (FileNotFoundException e) {
      if ("s3a".equals(files.getUri().getScheme())) {
        // An object store does not distinguish a missing directory from an empty one.
        return List.of();
      }
      throw (IOException) new NoSuchFileException(directory.toString()).initCause(e);
    }
    entries.sort(Comparator.comparing(ForeignFile::path));
    return List.copyOf(entries);
  }

  private static List<ForeignFile> entries(FileSystem files, Path directory, String prefix)
      throws IOException {
    if ("hdfs".equals(files.getUri().getScheme())) {
      return ofHdfs(files, directory, prefix);
    }
    List<ForeignFile> entries = new ArrayList<>();
    for (FileStatus status : files.listStatus(directory)) {
      entries.add(entry(prefix, status, status.getLen(), false));
    }
    return entries;
  }

  private static List<ForeignFile> ofHdfs(FileSystem hdfs, Path directory, String prefix)
      throws IOException {
    List<ForeignFile> entries = new ArrayList<>();
    RemoteIterator<LocatedFileStatus> statuses = hdfs.listLocatedStatus(directory);
    while (statuses.hasNext()) {
      LocatedFileStatus status = statuses.next();
      boolean open =
          status instanceof HdfsLocatedFileStatus located
              && located.getLocatedBlocks() != null
              && located.getLocatedBlocks().isUnderConstruction();
      entries.add(
          entry(prefix, status, open ? visibleLength(hdfs, status) : status.getLen(), open));
    }
    return entries;
  }

  private static long visibleLength(FileSystem hdfs, FileStatus status) {
    try (FSDataInputStream in = hdfs.open(status.getPath())) {
      return in instanceof HdfsDataInputStream file ? file.getVisibleLength() : status.getLen();
    } catch (IOException e) {
      // One unreadable file must not fail the whole listing. The error is reported later, when the
      // file is opened for reading.
      log.debug("the length of {} is not known now", status.getPath(), e);
      return status.getLen();
    }
  }

  private static ForeignFile entry(String prefix, FileStatus status, long length, boolean open) {
    return new ForeignFile(
        prefix + status.getPath().getName(),
        status.isDirectory() ? 0 : length,
        status.isDirectory(),
        TimeUnit.MILLISECONDS.toMicros(status.getModificationTime()),
        open);
  }
}
