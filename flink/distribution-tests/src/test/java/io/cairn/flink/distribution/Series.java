package io.cairn.flink.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.localcluster.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A series that the Prometheus reporter serves, with its current value. */
record Series(String name, SortedMap<String, String> labels, double value) {
  private static final Pattern LINE = Pattern.compile("(?m)^(\\w+)\\{(.*)} (\\S+)$");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  /** Reads the reporters on these ports. A port that nobody listens on has no series. */
  static List<Series> scrape(List<Integer> ports) {
    List<Series> all = new ArrayList<>();
    for (int port : ports) {
      // The reporter drops the whole request if a gauge throws. Prometheus would also ask again.
      String page = Await.answer(Installation.BOUND, () -> page(port), "port " + port + " answers");
      LINE.matcher(page).results().map(Series::parse).forEach(all::add);
    }
    return all;
  }

  private static String page(int port) throws IOException {
    URLConnection connection =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openConnection();
    // The reporter ends an empty page wrongly, which would spoil the connection's next request.
    connection.setRequestProperty("Connection", "close");
    connection.setReadTimeout((int) Installation.BOUND.toMillis());
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (ConnectException e) {
      return "";
    }
  }

  private static Series parse(MatchResult line) {
    SortedMap<String, String> labels = new TreeMap<>();
    LABEL.matcher(line.group(2)).results().forEach(one -> labels.put(one.group(1), one.group(2)));
    return new Series(
        line.group(1), labels, Double.parseDouble(line.group(3).replace("Inf", "Infinity")));
  }

  /** Returns the value of a label, or an empty string if the series lacks it. */
  String label(String label) {
    return labels.getOrDefault(label, "");
  }
}
