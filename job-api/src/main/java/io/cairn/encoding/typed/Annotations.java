package io.cairn.encoding.typed;

import io.cairn.api.Default;
import io.cairn.api.Dropped;
import io.cairn.api.RenamedFrom;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.typed.DeclaredType.Member;
import io.cairn.encoding.typed.DeclaredType.Members;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a record or an enum declares about its earlier versions. Declarations that contradict
 * each other are refused with an {@link IllegalArgumentException} when the serializer is made.
 */
final class Annotations {
  private Annotations() {}

  static Members ofRecord(
      Class<?> type, List<RecordComponentForm> forms, List<DeclaredType> others) {
    List<Member> all = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      String initial = initial(component, forms.get(all.size()).form());
      all.add(new Member(component.getName(), formerNames(component), initial));
    }
    Dropped declared = type.getAnnotation(Dropped.class);
    Set<String> dropped = declared == null ? Set.of() : Set.copyOf(List.of(declared.value()));
    for (Member member : all) {
      if (dropped.contains(member.name())
          || member.formerNames().stream().anyMatch(dropped::contains)) {
        throw new IllegalArgumentException(
            "%s.%s cannot be kept and dropped; take its name out of @Dropped"
                .formatted(type.getSimpleName(), member.name()));
      }
    }
    return new Members(checked(type, all), dropped, others);
  }

  static Members ofEnum(Class<?> type) {
    if (type.isAnnotationPresent(Dropped.class)) {
      throw new IllegalArgumentException(
          "enum %s cannot drop constants; mark the one that takes their place with @RenamedFrom"
              .formatted(type.getSimpleName()));
    }
    List<Member> all = new ArrayList<>();
    for (Object constant : type.getEnumConstants()) {
      String name = ((Enum<?>) constant).name();
      try {
        all.add(new Member(name, formerNames(type.getField(name)), null));
      } catch (NoSuchFieldException obfuscated) {
        all.add(new Member(name, List.of(), null));
      }
    }
    return new Members(checked(type, all), Set.of(), List.of());
  }

  private static List<String> formerNames(AnnotatedElement member) {
    RenamedFrom declared = member.getAnnotation(RenamedFrom.class);
    return declared == null ? List.of() : List.of(declared.value());
  }

  /** Names that are swapped leave the schema as it is, so nobody could tell if that is done. */
  private static List<Member> checked(Class<?> type, List<Member> all) {
    Map<String, String> successors = new HashMap<>();
    for (Member member : all) {
      for (String former : member.formerNames()) {
        if (successors.put(former, member.name()) != null) {
          throw new IllegalArgumentException(
              "%s names %s twice in @RenamedFrom".formatted(type.getSimpleName(), former));
        }
      }
    }
    for (Member member : all) {
      Set<String> seen = new HashSet<>();
      for (String name = member.name(); name != null; name = successors.get(name)) {
        if (!seen.add(name)) {
          throw new IllegalArgumentException(
              "@RenamedFrom leads from %s.%s back to itself; swap names in two upgrades"
                  .formatted(type.getSimpleName(), name));
        }
      }
    }
    return List.copyOf(all);
  }

  private static @Nullable String initial(RecordComponent component, ValueForm form) {
    if (!component.isAnnotationPresent(Default.class) && component.getType() != Optional.class) {
      return null;
    }
    ByteWriter out = new ByteWriter();
    try {
      form.write(Defaults.of(component), out);
    } catch (IOException | RuntimeException e) {
      throw new IllegalArgumentException(
          "%s.%s has a bad @Default: %s"
              .formatted(
                  component.getDeclaringRecord().getSimpleName(),
                  component.getName(),
                  e.getMessage()),
          e);
    }
    return HexFormat.of().formatHex(out.copy());
  }
}
