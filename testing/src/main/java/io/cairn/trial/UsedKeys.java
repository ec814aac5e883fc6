package io.cairn.trial;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.encoding.bytes.ByteWriter;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Notes which keys a run uses, both for records and within map states. */
final class UsedKeys extends SerializerProbe {
  private final Map<String, Set<Integer>> hashes = new ConcurrentHashMap<>();

  @Override
  boolean onlyWatches() {
    return true;
  }

  @Override
  <T> Serializer<T> wrap(Site site, Serializer<T> serializer) {
    if (!site.isKey()) {
      return serializer;
    }
    Set<Integer> used = hashes.computeIfAbsent(site.name(), any -> ConcurrentHashMap.newKeySet());
    return Serializers.of(
        serializer.schema(),
        (key, out) -> {
          ByteWriter written = new ByteWriter();
          serializer.write(key, written);
          byte[] bytes = written.copy();
          out.write(bytes);
          used.add(Arrays.hashCode(bytes));
        },
        serializer::read);
  }

  /** Returns a checksum of each set of keys, by the name of its {@link Site}. */
  Map<String, Long> checksums() {
    Map<String, Long> all = new TreeMap<>();
    hashes.forEach(
        (site, used) ->
            all.put(
                site, used.stream().mapToLong(one -> new SplittableRandom(one).nextLong()).sum()));
    return all;
  }

  /** Returns the names of the sites at which another run has used other keys. */
  Set<String> sitesThatDifferFrom(UsedKeys other) {
    Set<String> sites = new TreeSet<>(hashes.keySet());
    sites.addAll(other.hashes.keySet());
    sites.removeIf(site -> Objects.equals(hashes.get(site), other.hashes.get(site)));
    return sites;
  }
}
