package io.cairn.localcluster;

import io.cairn.cli.hdfs.HadoopFiles;
import io.cairn.process.LoopbackAddress;
import io.cairn.process.text.VisibleText;
import io.cairn.storage.blob.BlobInfo;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of the option {@code --store}. It selects either a store that the local cluster
 * creates, or an existing store.
 *
 * @param made the kind of store to create; it is ignored if an existing store is selected
 * @param at the URI of a directory in an existing store, under which each run creates its own
 *     subdirectory. It is an empty string if the cluster creates a store.
 */
public record StoreChoice(ClusterPlan.Store made, String at) {

  /** The help text of the option. */
  public static final String OPTION =
      "Where snapshots are stored. 'hdfs' and 'file' create a temporary store. A URI selects a"
          + " directory in an existing store (default hdfs, or file in the slim archive).";

  /** The default choice of the full archive. */
  public static final StoreChoice HDFS = new StoreChoice(ClusterPlan.Store.HDFS, "");

  private static final DateTimeFormatter NOW = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  /** Returns the default choice, which is a directory if HDFS is not installed or has no IPv4. */
  public static StoreChoice usual() {
    return ClusterPlan.Store.HDFS.isInstalled() && LoopbackAddress.isIpv4()
        ? HDFS
        : new StoreChoice(ClusterPlan.Store.FILE, "");
  }

  /** Parses the option's value for picocli. */
  public static final class Converter implements ITypeConverter<StoreChoice> {
    @Override
    public StoreChoice convert(String text) {
      for (ClusterPlan.Store store : ClusterPlan.Store.values()) {
        if (store.name().equalsIgnoreCase(text)) {
          return new StoreChoice(store, "");
        }
      }
      if (!text.contains(":/")) {
        throw new TypeConversionException(
            "expected hdfs, file or an address such as s3a://bucket/directory, found '"
                + VisibleText.of(text)
                + "'");
      }
      try {
        return new StoreChoice(ClusterPlan.Store.FILE, BlobStores.root(text).toString());
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }

  /**
   * Returns a copy of the plan whose blob store is a new subdirectory in the existing store. If no
   * existing store was chosen, returns the plan unchanged.
   */
  public ClusterPlan of(ClusterPlan plan) {
    if (at.isEmpty()) {
      return plan;
    }
    String slash = at.endsWith("/") ? "" : "/";
    return plan.withStoreAt(
        at + slash + plan.name() + "-" + NOW.format(LocalDateTime.now(ZoneId.systemDefault())));
  }

  /**
   * Calls the visitor for each regular file directly inside the given directory of the store. If
   * the store was created for this run, it is read with Hadoop's client, so that checking a job's
   * output does not rely on Cairn's code.
   */
  public void read(URI directory, HadoopFiles.Visitor visitor) throws IOException {
    if (at.isEmpty()) {
      HadoopFiles.forEach(
          directory, made == ClusterPlan.Store.HDFS ? NodeConfigs.HADOOP : Map.of(), visitor);
      return;
    }
    try (BlobStore store = BlobStores.open(directory, Map.of())) {
      for (BlobInfo file : store.list("")) {
        try (BlobInput in = store.open(file.path());
            InputStream content = in.stream(0)) {
          visitor.visit(file.name(), content);
        }
      }
    }
  }

  /**
   * Removes a run's subdirectory from the existing store. Does nothing if no existing store was
   * chosen.
   */
  public void clean(String root) throws IOException {
    if (!at.isEmpty()) {
      try (BlobStore store = BlobStores.open(URI.create(at), Map.of())) {
        store.deleteTree(root.substring(root.lastIndexOf('/') + 1));
      }
    }
  }

  /** Returns the kind of store as one word, such as {@code hdfs} or {@code s3a}. */
  public String word() {
    return at.isEmpty()
        ? made.name().toLowerCase(Locale.ROOT)
        : String.valueOf(URI.create(at).getScheme());
  }
}
