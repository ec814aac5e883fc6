package io.cairn.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A class in the test sources of a module. It is only parsed, because {@code .ci/run} does not
 * compile the modules of the night.
 */
record TestClass(CompilationUnitTree file, ClassTree tree, Optional<TestClass> outer) {
  private static final String TESTS = "(Parameterized|Repeated|Fuzz)?Test|Test(Factory|Template)";
  private static final Pattern STRING = Pattern.compile("\"(.*?)\"");

  /** Returns the classes of these files, including their member classes. */
  static List<TestClass> parse(List<Path> sources) throws IOException {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    List<TestClass> classes = new ArrayList<>();
    try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, UTF_8)) {
      var inputs = files.getJavaFileObjectsFromPaths(sources);
      var task = (JavacTask) javac.getTask(null, files, null, List.of("-proc:none"), null, inputs);
      for (CompilationUnitTree file : task.parse()) {
        collect(file, file.getTypeDecls(), Optional.empty(), classes);
      }
    }
    return classes;
  }

  private static void collect(
      CompilationUnitTree file,
      List<? extends Tree> members,
      Optional<TestClass> outer,
      List<TestClass> classes) {
    for (Tree member : members) {
      if (member instanceof ClassTree type) {
        TestClass found = new TestClass(file, type, outer);
        classes.add(found);
        collect(file, type.getMembers(), Optional.of(found), classes);
      }
    }
  }

  /** Returns the name without the package, such as {@code Outer$Inner}. */
  String name() {
    return outer.map(each -> each.name() + "$").orElse("") + tree.getSimpleName();
  }

  /** Returns the name by which Maven selects the class. */
  String outermostName() {
    return outer.map(TestClass::outermostName).orElseGet(this::name);
  }

  boolean isAbstract() {
    return tree.getKind() == Tree.Kind.INTERFACE || has(tree.getModifiers(), Modifier.ABSTRACT);
  }

  /** Returns whether JUnit finds the class if Maven selects the outermost one. */
  boolean isFound() {
    ModifiersTree modifiers = tree.getModifiers();
    return outer.isEmpty()
        || (outer.get().isFound()
            && isOfInstance(modifiers)
            && !annotations(modifiers, "Nested").isEmpty());
  }

  boolean inheritsDirectlyFrom(TestClass other) {
    return Stream.concat(
            Stream.ofNullable(tree.getExtendsClause()), tree.getImplementsClause().stream())
        .anyMatch(type -> other.tree.getSimpleName().contentEquals(simpleName(type)));
  }

  /** Returns the test methods that the class itself declares. */
  List<MethodTree> tests() {
    return tree.getMembers().stream()
        .filter(MethodTree.class::isInstance)
        .map(MethodTree.class::cast)
        .filter(method -> !annotations(method.getModifiers(), TESTS).isEmpty())
        .toList();
  }

  /** Returns whether JUnit would call the method. No module has an engine for tests of JUnit 4. */
  boolean isCallable(MethodTree test) {
    return isOfInstance(test.getModifiers())
        && file.getImports().stream()
            .noneMatch(each -> each.toString().contains("org.junit.Test;"));
  }

  /** Returns the tags of the class and of those around it. */
  Stream<String> tags() {
    return Stream.concat(tagsOf(tree.getModifiers()), outer.stream().flatMap(TestClass::tags));
  }

  static Stream<String> tagsOf(ModifiersTree modifiers) {
    return STRING
        .matcher(annotations(modifiers, "Tags?").toString())
        .results()
        .map(tag -> tag.group(1));
  }

  private static boolean isOfInstance(ModifiersTree modifiers) {
    return !has(modifiers, Modifier.PRIVATE) && !has(modifiers, Modifier.STATIC);
  }

  private static boolean has(ModifiersTree modifiers, Modifier modifier) {
    return modifiers.getFlags().contains(modifier);
  }

  private static List<? extends AnnotationTree> annotations(ModifiersTree modifiers, String names) {
    return modifiers.getAnnotations().stream()
        .filter(each -> simpleName(each.getAnnotationType()).matches(names))
        .toList();
  }

  private static String simpleName(Tree type) {
    return type.toString().replaceFirst("<.*", "").replaceFirst(".*\\.", "");
  }
}
