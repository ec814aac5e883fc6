package io.cairn.process;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the wording of a class's messages from its constant pool, which section 4.4 of the Java
 * Virtual Machine Specification defines. This class is thread-safe.
 */
final class ClassConstants {
  /** More than the classes of Cairn that throw or log. Each takes about 1 KB. */
  private static final int MAX_CLASSES = 2_000;

  /** Matches where a concatenation, a format string or a log message inserts a value. */
  private static final Pattern INSERTION = Pattern.compile("[\\x01\\x02]|\\{}|%[-,.\\d]*[a-z]");

  /** Matches a word next to a space. Shorter constants would match parts of values by chance. */
  private static final Pattern PROSE = Pattern.compile(" \\p{L}{2}|\\p{L}{2}\\W? ");

  private static final int UTF8 = 1;
  private static final int STRING = 8;

  private static final Map<String, List<String>> KNOWN = new ConcurrentHashMap<>();

  private ClassConstants() {}

  /** Returns the fixed parts of the class's messages, or nothing if it cannot be read. */
  static List<String> phrases(String className) {
    List<String> known = KNOWN.get(className);
    if (known != null) {
      return known;
    }
    try (InputStream file = open(className.replace('.', '/') + ".class")) {
      if (file == null) {
        return List.of();
      }
      List<String> phrases =
          strings(new DataInputStream(new BufferedInputStream(file))).stream()
              .flatMap(INSERTION::splitAsStream)
              .filter(part -> PROSE.matcher(part).find())
              .distinct()
              .toList();
      if (KNOWN.size() < MAX_CLASSES) {
        KNOWN.put(className, phrases);
      }
      return phrases;
    } catch (IOException | IndexOutOfBoundsException | IllegalStateException unreadable) {
      return List.of();
    }
  }

  /** A connector may be in the job's jar, whose class loader is that of the current thread. */
  private static @Nullable InputStream open(String resource) {
    InputStream own = ClassConstants.class.getResourceAsStream("/" + resource);
    ClassLoader ofJob = Thread.currentThread().getContextClassLoader();
    return own != null || ofJob == null ? own : ofJob.getResourceAsStream(resource);
  }

  private static List<String> strings(DataInputStream in) throws IOException {
    in.skipNBytes(8); // The magic number and the version.
    String[] texts = new String[in.readUnsignedShort()];
    List<Integer> used = new ArrayList<>();
    for (int i = 1; i < texts.length; i++) {
      texts[i] = "";
      int tag = in.readUnsignedByte();
      switch (tag) {
        case UTF8 -> texts[i] = in.readUTF();
        case STRING -> used.add(in.readUnsignedShort());
        case 7, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        case 5, 6 -> { // A long or a double takes two entries.
          in.skipNBytes(8);
          i++;
        }
        default -> in.skipNBytes(4);
      }
    }
    return used.stream().map(index -> String.valueOf(texts[index])).toList();
  }
}
