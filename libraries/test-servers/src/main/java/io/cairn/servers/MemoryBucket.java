package io.cairn.servers;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the objects and unfinished multipart uploads of {@link MemoryS3}'s bucket. This class is
 * thread-safe.
 */
final class MemoryBucket {

  private final SortedMap<String, byte[]> objects = new TreeMap<>();
  private final Map<String, SortedMap<Integer, byte[]>> uploads = new HashMap<>();

  synchronized byte @Nullable [] get(String key) {
    return objects.get(key);
  }

  synchronized List<String> keys() {
    return List.copyOf(objects.keySet());
  }

  /**
   * Stores an object. If {@code onlyIfFree} is set and the key already exists, it stores nothing
   * and returns false.
   */
  synchronized boolean put(String key, byte[] content, boolean onlyIfFree) {
    if (onlyIfFree && objects.containsKey(key)) {
      return false;
    }
    objects.put(key, content);
    return true;
  }

  synchronized void delete(String key) {
    objects.remove(key);
  }

  /** Starts a multipart upload and returns its id. */
  synchronized String begin() {
    String upload = UUID.randomUUID().toString();
    uploads.put(upload, new TreeMap<>());
    return upload;
  }

  /** Stores one part. Returns false if the upload does not exist or has been completed. */
  synchronized boolean part(String upload, int number, byte[] content) {
    SortedMap<Integer, byte[]> parts = uploads.get(upload);
    if (parts == null) {
      return false;
    }
    parts.put(number, content);
    return true;
  }

  /** Returns the concatenated parts of an upload, or null if the upload does not exist. */
  synchronized byte @Nullable [] whole(String upload) {
    SortedMap<Integer, byte[]> parts = uploads.get(upload);
    if (parts == null) {
      return null;
    }
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    parts.values().forEach(all::writeBytes);
    return all.toByteArray();
  }

  synchronized void end(String upload) {
    uploads.remove(upload);
  }

  /** Returns the XML response to ListObjectsV2. It always has a single page. */
  synchronized String list(String prefix, String delimiter) {
    StringBuilder entries = new StringBuilder();
    TreeSet<String> directories = new TreeSet<>();
    int count = 0;
    for (Map.Entry<String, byte[]> object : objects.tailMap(prefix).entrySet()) {
      String key = object.getKey();
      if (!key.startsWith(prefix)) {
        break;
      }
      int end = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
      if (end >= 0) {
        directories.add(key.substring(0, end + 1));
        continue;
      }
      count++;
      entries
          .append("<Contents><Key>" + key + "</Key><LastModified>2026-01-01T00:00:00.000Z")
          .append("</LastModified><ETag>" + tag(object.getValue()) + "</ETag><Size>")
          .append(object.getValue().length)
          .append("</Size><StorageClass>STANDARD</StorageClass></Contents>");
    }
    directories.forEach(
        each -> entries.append("<CommonPrefixes><Prefix>" + each + "</Prefix></CommonPrefixes>"));
    return "<ListBucketResult><Prefix>"
        + prefix
        + "</Prefix><IsTruncated>false</IsTruncated><KeyCount>"
        + (count + directories.size())
        + "</KeyCount>"
        + entries
        + "</ListBucketResult>";
  }

  static String tag(byte[] content) {
    return Integer.toHexString(Arrays.hashCode(content)) + "-" + content.length;
  }
}
