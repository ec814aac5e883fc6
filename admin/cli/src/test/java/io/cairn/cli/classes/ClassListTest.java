package io.cairn.cli.classes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassListTest {
  private static final double FEW = 0.03;

  /** A new version of a library has a few others; the archive then lacks those. */
  @Test
  void nearlyAllNamedClassesAreInTheLibraries() throws Exception {
    List<String> names = ClassList.ofLibraries();
    ClassLoader loader = ClassListTest.class.getClassLoader();
    List<String> gone =
        names.stream().filter(name -> loader.getResource(name + ".class") == null).toList();
    assertTrue(
        gone.size() < FEW * names.size(),
        () ->
            gone.size()
                + " are gone; regenerate the list, as ClassArchive says: "
                + gone.subList(0, 10));
    assertEquals(names.stream().distinct().sorted().toList(), names);
  }

  @Test
  void javasOwnClassesAreNamedToo() throws Exception {
    assertTrue(ClassList.ofThisJvm().contains("java/lang/Object"));
  }
}
