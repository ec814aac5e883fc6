package io.cairn.storage.blob;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;

/**
 * Warns when the directory into which a store moves its files is half full. The NameNode does not
 * tell its limit, so this class takes it from the client's configuration, or else from a refusal.
 * It is thread-safe.
 */
final class DirectoryLimit {
  private static final String KEY = "dfs.namenode.fs-limits.max-directory-items";
  private static final int HADOOPS_DEFAULT = 1 << 20;
  private static final Pattern REFUSAL =
      Pattern.compile("directory item limit of .* is exceeded: limit=([0-9]{1,9})");

  private int limit;
  private int entries;
  private String directory = "";

  DirectoryLimit(Configuration settings) {
    limit = settings.getInt(KEY, HADOOPS_DEFAULT);
  }

  synchronized void observe(FileStatus status) {
    if (status instanceof HdfsFileStatus ofHdfs) {
      directory = status.getPath().toString();
      entries = ofHdfs.getChildrenNum();
    }
  }

  synchronized void learnFrom(IOException failure) {
    Matcher refusal = REFUSAL.matcher(String.valueOf(failure.getMessage()));
    if (refusal.find()) {
      limit = Integer.parseInt(refusal.group(1));
    }
  }

  synchronized Optional<StoreWarning> warning() {
    return limit <= 0 || 2L * entries < limit
        ? Optional.empty()
        : Optional.of(
            new StoreWarning(
                directory,
                "is filling up",
                "it has " + entries + " entries, and HDFS allows " + limit,
                "move old files away, or let the file sink write to partitions"));
  }
}
