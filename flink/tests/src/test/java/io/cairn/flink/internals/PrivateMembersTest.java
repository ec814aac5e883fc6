package io.cairn.flink.internals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Resolves each member of a library or of the JDK that Cairn reaches by reflection. Many of these
 * uses only log a warning if the member is gone, or run only during a rare fault, so an update of a
 * library could break them unnoticed.
 *
 * <p>This module has all these libraries on its class path. {@code private-members.txt} lists the
 * members.
 */
class PrivateMembersTest {
  private static final Path ROOT = Path.of("../..");
  private static final Pattern LOOKUP =
      Pattern.compile(
          "getDeclared(Field|Method)\\(|ShutdownHooks\\.read\\(|StalledReplicators\\.field\\(");

  /** One line of the list. */
  private record Member(String user, String owner, String name, String type) {}

  @Test
  void everyListedMemberExistsWithItsType() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Member member : members()) {
      try {
        resolve(member);
      } catch (ReflectiveOperationException e) {
        broken.add(member + ": " + e);
      }
    }
    assertEquals(List.of(), broken, "adapt the class that uses the member, and then the list");
  }

  @Test
  void aMemberThatIsGoneOrHasAnotherTypeIsFound() {
    for (Member wrong :
        List.of(
            new Member("", "java.lang.Thread", "nome", "String"),
            new Member("", "java.lang.Thread", "name", "int"),
            new Member("", "java.lang.Thread", "setName", "(int)"))) {
      assertThrows(ReflectiveOperationException.class, () -> resolve(wrong), wrong::toString);
    }
  }

  @Test
  void theListHasEveryClassThatLooksUpAMemberByName() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Path file : mainSources(ROOT.toFile(), false).toList()) {
      String source = Files.readString(file);
      if (LOOKUP.matcher(source).find()) {
        sources.put(file.toFile().getName().replace(".java", ""), source);
      }
    }
    Set<String> listed = new TreeSet<>(members().stream().map(Member::user).toList());
    assertEquals(sources.keySet(), listed, "list the members in private-members.txt");
    for (Member member : members()) {
      assertTrue(
          sources.getOrDefault(member.user(), "").contains('"' + member.name() + '"'),
          () -> member + " is no longer used; remove it from private-members.txt");
    }
  }

  private static void resolve(Member member) throws ReflectiveOperationException {
    Class<?> owner =
        Class.forName(member.owner(), false, PrivateMembersTest.class.getClassLoader());
    List<String> types =
        member.type().startsWith("(")
            ? Stream.of(owner.getDeclaredMethods())
                .filter(method -> method.getName().equals(member.name()))
                .map(PrivateMembersTest::parameters)
                .toList()
            : List.of(owner.getDeclaredField(member.name()).getType().getSimpleName());
    if (!types.contains(member.type())) {
      throw new ReflectiveOperationException("the class has " + types);
    }
  }

  private static String parameters(Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(",", "(", ")"));
  }

  /** Returns the members that this version of Java must have. */
  private static List<Member> members() throws IOException {
    int java = Runtime.version().feature();
    List<Member> members = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/private-members.txt"))) {
      String[] words = line.split(" +", -1);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String[] range = (words.length > 4 ? words[4] : "0-").split("-", -1);
      if (java >= Integer.parseInt(range[0])
          && (range[1].isEmpty() || java <= Integer.parseInt(range[1]))) {
        members.add(new Member(words[0], words[1], words[2], words[3]));
      }
    }
    return members;
  }

  private static Stream<Path> mainSources(File file, boolean isMain) {
    String name = file.getName();
    if (file.isFile()) {
      return isMain && name.endsWith(".java") ? Stream.of(file.toPath()) : Stream.empty();
    }
    return !isMain && name.matches("\\.[a-z].*|target|test")
        ? Stream.empty()
        : Stream.of(file.listFiles())
            .flatMap(
                below ->
                    mainSources(
                        below, isMain || (name.equals("src") && below.getName().equals("main"))));
  }
}
