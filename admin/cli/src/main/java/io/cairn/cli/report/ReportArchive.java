package io.cairn.cli.report;

import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the files of a bug report, and a list of those that are missing. It is thread-safe. */
final class ReportArchive implements Closeable {
  static final String MISSING = "missing.txt";

  private static final String ROOT = "cairn-report/";

  private final ZipOutputStream zip;
  private final Set<String> written = new HashSet<>();
  private final SortedMap<String, String> missing = new TreeMap<>();

  ReportArchive(OutputStream out) {
    this.zip = new ZipOutputStream(new BufferedOutputStream(out));
  }

  /** Returns the directory of a member or a job. No name leads out of its parent. */
  static String directory(String parent, String name) {
    return parent + "/" + name.replaceAll("[^\\w-]", "_") + "/";
  }

  /** Adds a file, unless the archive has one of this name. */
  synchronized void add(String name, String text) {
    try {
      if (written.add(name)) {
        zip.putNextEntry(new ZipEntry(ROOT + name));
        zip.write(UrlPasswords.hide(text).getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  synchronized void lacks(String name, String why) {
    missing.put(name, why);
  }

  /** Returns the reason for each file or directory that is missing. */
  synchronized SortedMap<String, String> missing() {
    return new TreeMap<>(missing);
  }

  @Override
  public synchronized void close() throws IOException {
    try (zip) {
      StringBuilder list = new StringBuilder();
      missing.forEach((name, why) -> list.append(name + ": " + VisibleText.of(why) + "\n"));
      add(MISSING, list.toString());
    }
  }
}
