package io.cairn.build;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the tests without a tag that sleep, spin or read a clock. These are the tests of {@code mvn
 * verify}, which must pass on a machine of any speed.
 *
 * <p>The search begins at a test method and at the set-up of its class, and follows the calls
 * through the module's test code. If that code creates an object or names a class, all methods of
 * that class count as called, because the product may call them. The search does not enter a class
 * named {@code Await}, which is the place for polling a condition.
 */
final class RealTimeSearch {
  private static final Pattern REAL_TIME =
      Pattern.compile(
          String.join(
              "|",
              "java.lang.Thread.(sleep|onSpinWait|yield)",
              "java.lang.System.(nanoTime|currentTimeMillis)",
              "java.time.\\w+.(now|system\\w*)",
              "java.util.concurrent.TimeUnit.sleep",
              "java.util.concurrent.locks.LockSupport.park(Nanos|Until)",
              "org.junit.jupiter.api.Assertions.assertTimeout\\w*"));

  private static final String TEST = "(Parameterized|Repeated|Fuzz)?Test|Test(Factory|Template)";
  private static final String SET_UP = "(Before|After)(Each|All)";

  private final JavaClasses classes;

  /** Prepares a search of these classes, which are the compiled tests of one module. */
  RealTimeSearch(JavaClasses classes) {
    this.classes = classes;
  }

  /** Returns a line for each such test and each place at which it uses real time. */
  SortedSet<String> findings() {
    SortedSet<String> findings = new TreeSet<>();
    for (JavaClass type : classes) {
      if (type.getModifiers().contains(JavaModifier.ABSTRACT)
          || context(type).anyMatch(each -> has(each.getAnnotations(), "Tags?"))) {
        continue;
      }
      List<JavaCodeUnit> setUp = context(type).flatMap(RealTimeSearch::setUp).toList();
      for (JavaMethod test : type.getAllMethods()) {
        if (isTest(test) && !has(test.getAnnotations(), "Tags?")) {
          String name = type.getSimpleName() + "#" + test.getName();
          placesFrom(test, setUp).forEach(place -> findings.add(name + " calls " + place));
        }
      }
    }
    return findings;
  }

  /** Returns the class, its superclasses, and the classes in which it is nested. */
  private static Stream<JavaClass> context(JavaClass type) {
    return Stream.concat(
        type.getClassHierarchy().stream(),
        type.getEnclosingClass().stream().flatMap(RealTimeSearch::context));
  }

  private static Stream<JavaCodeUnit> setUp(JavaClass type) {
    return type.getCodeUnits().stream()
        .filter(unit -> !(unit instanceof JavaMethod) || has(unit.getAnnotations(), SET_UP));
  }

  private Set<String> placesFrom(JavaMethod test, List<JavaCodeUnit> setUp) {
    Set<String> places = new HashSet<>();
    Set<JavaCodeUnit> seen = new HashSet<>();
    Deque<JavaCodeUnit> open = new ArrayDeque<>(setUp);
    open.add(test);
    while (!open.isEmpty()) {
      JavaCodeUnit unit = open.remove();
      if (!isSearched(unit.getOwner()) || !seen.add(unit)) {
        continue;
      }
      unit.getOwner().getStaticInitializer().ifPresent(open::add);
      unit.getReferencedClassObjects().forEach(named -> open.addAll(callbacks(named.getValue())));
      for (JavaCodeUnitAccess<?> call : callsOf(unit)) {
        JavaClass owner = call.getTargetOwner();
        if (REAL_TIME.matcher(owner.getName() + "." + call.getName()).matches()) {
          places.add(
              owner.getSimpleName() + "." + call.getName() + " " + call.getSourceCodeLocation());
        } else if (isSearched(owner)) {
          Optional<? extends JavaCodeUnit> target = call.getTarget().resolveMember();
          target.ifPresent(open::add);
          if (target.isPresent() && target.get().isConstructor()) {
            open.addAll(callbacks(owner));
          }
        }
      }
    }
    return places;
  }

  private boolean isSearched(JavaClass type) {
    return classes.contain(type.getName()) && !type.getSimpleName().equals("Await");
  }

  private static List<JavaCodeUnitAccess<?>> callsOf(JavaCodeUnit unit) {
    return Stream.<JavaCodeUnitAccess<?>>concat(
            unit.getCallsFromSelf().stream(), unit.getCodeUnitReferencesFromSelf().stream())
        .toList();
  }

  /** Returns what the product can call in a class. It calls nothing in a class of tests. */
  private List<JavaCodeUnit> callbacks(JavaClass type) {
    if (!isSearched(type) || type.getMethods().stream().anyMatch(RealTimeSearch::isTest)) {
      return List.of();
    }
    return type.getClassHierarchy().stream()
        .filter(this::isSearched)
        .flatMap(each -> each.getCodeUnits().stream())
        .filter(unit -> unit.getModifiers().contains(JavaModifier.PUBLIC) || unit.isConstructor())
        .toList();
  }

  private static boolean isTest(JavaMethod method) {
    return has(method.getAnnotations(), TEST);
  }

  private static boolean has(Collection<? extends JavaAnnotation<?>> annotations, String names) {
    return annotations.stream().anyMatch(each -> each.getRawType().getSimpleName().matches(names));
  }
}
