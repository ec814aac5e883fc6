package io.cairn.process.text;

import io.cairn.process.Bytecode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Reads the wording of a class's messages from the constants in its code. This class is
 * thread-safe.
 */
final class ClassConstants {
  /** More than the classes of Cairn that throw or log. Each takes about 1 KB. */
  private static final int MAX_CLASSES = 2_000;

  /** Matches where a concatenation, a format string or a log message inserts a value. */
  private static final Pattern INSERTION = Pattern.compile("[\\x01\\x02]|\\{}|%[-,.\\d]*[a-z]");

  /** Matches a word next to a space. Shorter constants would match parts of values by chance. */
  private static final Pattern PROSE = Pattern.compile(" \\p{L}{2}|\\p{L}{2}\\W? ");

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
          strings(file.readAllBytes()).stream()
              .flatMap(INSERTION::splitAsStream)
              .filter(part -> PROSE.matcher(part).find())
              .distinct()
              .toList();
      if (KNOWN.size() < MAX_CLASSES) {
        KNOWN.put(className, phrases);
      }
      return phrases;
    } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException unreadable) {
      return List.of();
    }
  }

  /** A connector may be in the job's jar, whose class loader is that of the current thread. */
  private static @Nullable InputStream open(String resource) {
    InputStream own = ClassConstants.class.getResourceAsStream("/" + resource);
    ClassLoader ofJob = Thread.currentThread().getContextClassLoader();
    return own != null || ofJob == null ? own : ofJob.getResourceAsStream(resource);
  }

  private static List<String> strings(byte[] file) {
    List<String> texts = new ArrayList<>();
    MethodVisitor constants =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitLdcInsn(Object value) {
            if (value instanceof String text) {
              texts.add(text);
            }
          }

          @Override
          public void visitInvokeDynamicInsn(
              String name, String type, Handle method, Object... values) {
            Arrays.stream(values).forEach(this::visitLdcInsn);
          }
        };
    Bytecode.visitMethods(file, () -> constants);
    return texts;
  }
}
