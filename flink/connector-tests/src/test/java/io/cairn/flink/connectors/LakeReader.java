package io.cairn.flink.connectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.hadoop.HadoopTables;
import org.apache.paimon.catalog.CatalogContext;
import org.apache.paimon.options.Options;
import org.apache.paimon.table.FileStoreTable;
import org.apache.paimon.table.FileStoreTableFactory;
import org.apache.paimon.table.source.ReadBuilder;

/** Reads the tables of a {@link Lake} with each format's own library. Rows are sorted as text. */
record LakeReader(String root) {

  private FileStoreTable paimonTable(String name) {
    Options place = Options.fromMap(Map.of("path", root + "/paimon/db.db/" + name));
    return FileStoreTableFactory.create(CatalogContext.create(place));
  }

  /** Returns the rows of a table of Paimon, which options such as a tag's name may select. */
  List<String> paimon(String name, Map<String, String> options) throws IOException {
    List<String> rows = new ArrayList<>();
    ReadBuilder reading = paimonTable(name).copy(options).newReadBuilder();
    reading
        .newRead()
        .createReader(reading.newScan().plan())
        .forEachRemaining(
            row -> rows.add(row.getLong(0) + "," + row.getLong(1) + "," + row.getLong(2)));
    return rows.stream().sorted().toList();
  }

  /** Returns the rows at each tag of a table of Paimon, beginning with the oldest tag. */
  List<List<String>> tagged(String name) throws IOException {
    List<List<String>> all = new ArrayList<>();
    for (List<String> tags : paimonTable(name).tagManager().tags().values()) {
      for (String tag : tags) {
        all.add(paimon(name, Map.of("scan.tag-name", tag)));
      }
    }
    return all;
  }

  List<String> iceberg() throws IOException {
    List<String> rows = new ArrayList<>();
    var table = new HadoopTables().load(root + "/iceberg/db/upserts");
    try (var records = IcebergGenerics.read(table).build()) {
      records.forEach(row -> rows.add(row.get(0) + "," + row.get(1) + "," + row.get(2)));
    }
    return rows.stream().sorted().toList();
  }

  /**
   * Returns each visible line behind the name of its partition. A partition without {@code
   * _SUCCESS}, and a visible file that is not compacted, each add a row that says so.
   */
  List<String> files() throws IOException {
    Path table = new Path(root, "files");
    FileSystem files = table.getFileSystem();
    List<String> rows = new ArrayList<>();
    for (FileStatus partition : files.exists(table) ? files.listStatus(table) : new FileStatus[0]) {
      String place = partition.getPath().getName();
      if (!files.exists(new Path(partition.getPath(), "_SUCCESS"))) {
        rows.add(place + " has no _SUCCESS");
      }
      for (FileStatus file : files.listStatus(partition.getPath())) {
        String name = file.getPath().getName();
        if (name.startsWith("compacted-")) {
          try (InputStream in = files.open(file.getPath())) {
            new String(in.readAllBytes(), UTF_8).lines().forEach(n -> rows.add(place + "," + n));
          }
        } else if (!name.matches("[._].*")) {
          rows.add(place + " shows " + name);
        }
      }
    }
    return rows.stream().sorted().toList();
  }
}
