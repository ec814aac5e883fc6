package io.cairn.distribution;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The HTML pages that the javadoc tool has written, read into memory. */
final class JavadocSite {
  /** Matches a link to a page of the site. The groups are the file and the anchor. */
  private static final Pattern LINK =
      Pattern.compile("<a href=\"(?![a-z]+:)([^\"#]*)(?:#([^\"]*))?\"");

  /** {@code Internal} is {@code @Documented}, so the signature of a marked declaration shows it. */
  private static final Pattern INTERNAL_SIGNATURE =
      Pattern.compile("<span class=\"annotations\">(?:(?!</span>).)*@Internal\\b", Pattern.DOTALL);

  private final Path root;
  private final Map<Path, String> pages = new TreeMap<>();

  JavadocSite(Path root) throws IOException {
    this.root = root.toAbsolutePath().normalize();
    try (Stream<Path> files = Files.walk(this.root)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".html")).toList()) {
        pages.put(page, Files.readString(page));
      }
    }
  }

  /** Returns the HTML of a page, or an empty string if the site has no such page. */
  String page(String path) {
    return pages.getOrDefault(root.resolve(path), "");
  }

  /** Returns the pages that document a package, type or member that is marked as internal. */
  List<Path> pagesWithInternals() {
    return pages.entrySet().stream()
        .filter(page -> INTERNAL_SIGNATURE.matcher(page.getValue()).find())
        .map(page -> root.relativize(page.getKey()))
        .toList();
  }

  /** Returns the links whose page or anchor does not exist. */
  List<String> brokenLinks() {
    List<String> broken = new ArrayList<>();
    pages.forEach(
        (page, html) -> {
          Matcher link = LINK.matcher(html);
          while (link.find()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            String found = pages.get(target.normalize());
            // The javadoc tool of JDK 17 gets the anchors within its list of constants wrong.
            boolean anchored = link.group(2) != null && !page.endsWith("constant-values.html");
            if (found == null || (anchored && !hasAnchor(found, link.group(2)))) {
              broken.add(root.relativize(page) + ": " + link.group());
            }
          }
        });
    return broken;
  }

  private static boolean hasAnchor(String html, String anchor) {
    String id = URLDecoder.decode(anchor, StandardCharsets.UTF_8);
    return html.contains("id=\"" + id.replace("<", "&lt;").replace(">", "&gt;") + "\"");
  }
}
