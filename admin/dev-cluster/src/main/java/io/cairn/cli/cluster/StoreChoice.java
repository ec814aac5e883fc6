package io.cairn.cli.cluster;

import io.cairn.cli.hdfs.HadoopFiles;
import io.cairn.process.VisibleText;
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
 * What {@code --store} says: a store that the local cluster makes for itself, or one that is there.
 *
 * @param made the kind that is made; with {@code at} it counts for nothing
 * @param at the directory of a store that is there already, where each run makes one of its own;
 *     empty: none
 */
public record StoreChoice(ClusterPlan.Store made, String at) {

  /** The help of the option. */
  public static final String OPTION =
      "Where snapshots go: hdfs or file, which are made for the run, or the address of a directory"
          + " in a store of yours (default ${DEFAULT-VALUE}).";

  /** What is made when nobody chooses. */
  public static final StoreChoice HDFS = new StoreChoice(ClusterPlan.Store.HDFS, "");

  private static final DateTimeFormatter NOW = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  /** Reads the option. */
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

  /** The plan, on a directory of its own in the store that was named, if one was. */
  public ClusterPlan of(ClusterPlan plan) {
    if (at.isEmpty()) {
      return plan;
    }
    String slash = at.endsWith("/") ? "" : "/";
    return plan.withStoreAt(
        at + slash + plan.name() + "-" + NOW.format(LocalDateTime.now(ZoneId.systemDefault())));
  }

  /**
   * Gives a visitor the plain files right below a directory of the store. Of one that was made for
   * the run through Hadoop's client alone, for a verdict with nothing of Cairn in between.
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

  /** Removes what a run has left in the store that was named. */
  public void clean(String root) throws IOException {
    if (!at.isEmpty()) {
      try (BlobStore store = BlobStores.open(URI.create(at), Map.of())) {
        store.deleteTree(root.substring(root.lastIndexOf('/') + 1));
      }
    }
  }

  /** One word for it. */
  public String word() {
    return at.isEmpty()
        ? made.name().toLowerCase(Locale.ROOT)
        : String.valueOf(URI.create(at).getScheme());
  }
}
