package io.cairn.agent.code;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Finds a name of Cairn's API that a job's classes use and this release lacks. Without this search,
 * the job would run until it reaches that name, and would then restart in vain.
 *
 * <p>The search reads the constant pools of the entry class, and of the classes that it reaches
 * through classes that name Cairn. A library that knows nothing of Cairn is thus not read, and
 * neither is a copy of Cairn's test kit that the jar holds by accident.
 */
final class ApiReferences {

  /** The packages that a job gets from the agent, in the form that class files have. */
  private static final Pattern API = Pattern.compile("io/cairn/(api|formats|storage/blob)/.*");

  private static final Pattern LIBRARY = Pattern.compile("(\\[|java/|javax/|scala/|org/apache/).*");

  // The tags of section 4.4 of the Java Virtual Machine Specification.
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int INTERFACE_METHOD = 11;

  private final JobClassLoader loader;
  private final Set<String> seen = new HashSet<>();
  private final Deque<String> open = new ArrayDeque<>();
  private final Map<Class<?>, Set<String>> members = new HashMap<>();

  private ApiReferences(JobClassLoader loader) {
    this.loader = loader;
  }

  /** Returns a missing name and the class that uses it, such as {@code A uses B.c}. */
  static Optional<String> missing(JobClassLoader loader, String entryClass) throws IOException {
    ApiReferences search = new ApiReferences(loader);
    search.open.add(entryClass.replace('.', '/'));
    while (!search.open.isEmpty()) {
      String user = search.open.remove();
      Optional<String> name = search.missingIn(user);
      if (name.isPresent()) {
        return Optional.of((user + " uses " + name.get()).replace('/', '.'));
      }
    }
    return Optional.empty();
  }

  private Optional<String> missingIn(String user) throws IOException {
    byte[] code = loader.codeOf(user);
    if (!new String(code, StandardCharsets.ISO_8859_1).contains("io/cairn/")) {
      return Optional.empty();
    }
    ClassReader pool;
    try {
      pool = new ClassReader(code);
    } catch (IllegalArgumentException | IndexOutOfBoundsException reportedWhenItIsLoaded) {
      return Optional.empty();
    }
    char[] text = new char[pool.getMaxStringLength()];
    for (int i = 1; i < pool.getItemCount(); i++) {
      int at = pool.getItem(i);
      int tag = at == 0 ? 0 : pool.readByte(at - 1);
      if (tag == CLASS) {
        String type = pool.readUTF8(at, text);
        if (API.matcher(type).matches()) {
          if (find(type) == null) {
            return Optional.of(type);
          }
        } else if (!LIBRARY.matcher(type).matches() && seen.add(type)) {
          open.add(type);
        }
      } else if (tag >= FIELD && tag <= INTERFACE_METHOD) {
        String type = pool.readClass(at, text);
        int member = pool.getItem(pool.readUnsignedShort(at + 2));
        String name = pool.readUTF8(member, text);
        Class<?> owner = API.matcher(type).matches() ? find(type) : null;
        if (owner != null && !membersOf(owner).contains(name + pool.readUTF8(member + 2, text))) {
          return Optional.of(
              name.equals("<init>") ? "a constructor of " + type : type + "." + name);
        }
      }
    }
    return Optional.empty();
  }

  private @Nullable Class<?> find(String type) {
    try {
      return loader.loadClass(type.replace('/', '.'));
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /** Returns the names and descriptors of a type's own and inherited members. */
  private Set<String> membersOf(Class<?> type) {
    Set<String> all = members.get(type);
    if (all == null) {
      all = new HashSet<>();
      for (Field field : type.getDeclaredFields()) {
        all.add(field.getName() + Type.getDescriptor(field.getType()));
      }
      for (Constructor<?> constructor : type.getDeclaredConstructors()) {
        all.add("<init>" + Type.getConstructorDescriptor(constructor));
      }
      for (Method method : type.getDeclaredMethods()) {
        all.add(method.getName() + Type.getMethodDescriptor(method));
      }
      for (Class<?> parent : type.getInterfaces()) {
        all.addAll(membersOf(parent));
      }
      if (type != Object.class) {
        all.addAll(membersOf(type.isInterface() ? Object.class : type.getSuperclass()));
      }
      members.put(type, all);
    }
    return all;
  }
}
