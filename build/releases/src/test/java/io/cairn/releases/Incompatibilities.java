package io.cairn.releases;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiParameter;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Asks japicmp which changes keep a job from compiling, or its jar from linking. */
final class Incompatibilities {
  private final List<String> lines = new ArrayList<>();

  /** How many incompatible changes japicmp has reported, the harmless ones included. */
  private int findings;

  private Incompatibilities() {}

  /** Returns a line for each such change between two jars that {@link Api#toJar} has written. */
  static List<String> between(byte[] older, byte[] newer) {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setAccessModifier(AccessModifier.PROTECTED);
    // Both sides find the classes of libraries on this build's class path.
    List<String> classPath =
        List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.setOldClassPath(classPath);
    options.setNewClassPath(classPath);
    Incompatibilities found = new Incompatibilities();
    new JarArchiveComparator(options)
        .compare(archive(older, "older"), archive(newer, "newer"))
        .forEach(found::addClass);
    return found.lines;
  }

  private static JApiCmpArchive archive(byte[] jar, String name) {
    return new JApiCmpArchive(jar, name, name);
  }

  private void addClass(JApiClass type) {
    String name = type.getFullyQualifiedName();
    int before = findings;
    add(name, type);
    add(name + " extends", type.getSuperclass());
    type.getInterfaces()
        .forEach(parent -> add(name + " implements " + parent.getFullyQualifiedName(), parent));
    type.getFields().forEach(field -> add(name + "." + field.getName(), field));
    type.getConstructors().forEach(constructor -> addBehavior(name, constructor));
    type.getMethods().forEach(method -> addBehavior(name + "." + method.getName(), method));
    if (findings == before && !(type.isBinaryCompatible() && type.isSourceCompatible())) {
      lines.add(name + ": a type in one of its signatures has changed");
    }
  }

  private void addBehavior(String name, JApiBehavior behavior) {
    String parameters =
        behavior.getParameters().stream()
            .map(JApiParameter::getType)
            .collect(Collectors.joining(", ", "(", ")"));
    add(name + parameters, behavior);
    behavior.getParameters().forEach(parameter -> add(name + parameters, parameter));
  }

  private void add(String name, JApiCompatibility element) {
    for (JApiCompatibilityChange change : element.getCompatibilityChanges()) {
      if (change.isBinaryCompatible() && change.isSourceCompatible()) {
        continue;
      }
      findings++;
      // An implementation of a method that was abstract overrides its default.
      if (change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT) {
        lines.add(name + ": " + change.getType());
      }
    }
  }
}
