package io.cairn.examples.links;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.cairn.local.LocalJob;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LinkCheckTest {
  @TempDir Path directory;

  @Test
  void saysWhatEachServerAnswers() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean there = exchange.getRequestURI().getPath().equals("/here");
          exchange.sendResponseHeaders(there ? 200 : 404, -1);
          exchange.close();
        });
    server.start();
    try {
      String root = "http://127.0.0.1:" + server.getAddress().getPort();
      Path links = Files.write(directory.resolve("links"), List.of(root + "/here", root + "/gone"));
      Path output = directory.resolve("output");
      LocalJob.run(
          new LinkCheck(),
          Map.of("links", links.toUri().toString(), "output", output.toUri().toString()));
      TreeSet<String> lines = new TreeSet<>();
      try (Stream<Path> files = Files.list(output.resolve("committed"))) {
        for (Path file : files.toList()) {
          lines.addAll(Files.readAllLines(file));
        }
      }
      assertEquals(new TreeSet<>(List.of(root + "/here 200", root + "/gone 404")), lines);
    } finally {
      server.stop(0);
    }
  }
}
