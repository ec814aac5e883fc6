package io.cairn.encoding.migration;

import io.cairn.encoding.migration.Conversion.Call;
import io.cairn.encoding.migration.Conversion.Components;
import io.cairn.encoding.migration.Conversion.Constants;
import io.cairn.encoding.migration.Conversion.Copy;
import io.cairn.encoding.migration.Conversion.Field;
import io.cairn.encoding.migration.Conversion.Parts;
import io.cairn.encoding.migration.Conversion.Widen;
import io.cairn.encoding.migration.Conversion.Wrap;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.Schema.Component;
import io.cairn.encoding.schema.Schema.EnumType;
import io.cairn.encoding.schema.Schema.Plain;
import io.cairn.encoding.schema.Schema.RecordType;
import io.cairn.encoding.schema.SchemaEvolution;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.DeclaredType.Member;
import io.cairn.encoding.typed.DeclaredType.Migration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the conversion from a stored schema to the type that the code declares. An instance plans
 * one change, and is not thread-safe.
 *
 * <p>The methods take {@code forward} if the code is the version before the state's last change. It
 * is the conversion of that change, and tells what each component was called before.
 */
final class Planner {
  private static final String FUNCTION = "to convert the values, declare Serializer.migratedFrom";
  private static final String EMPTY_OPTIONAL = "00";

  final SchemaChanges changes = new SchemaChanges();

  /** The record's component that is being planned, for messages. */
  private String place = "its values";

  private boolean inRecord;
  private boolean addsComponents;

  /**
   * A conversion with its result.
   *
   * @param schema the declared schema, with the removed protobuf fields that values may still have
   */
  record Plan(Conversion conversion, Schema schema) {}

  /** Returns the conversion to a type, or null if there is none or it loses a component. */
  static @Nullable Conversion withoutLoss(Schema stored, DeclaredType type) {
    Planner planner = new Planner();
    try {
      Conversion conversion = planner.plan(stored, type, null).conversion();
      boolean agreed = planner.changes.losses.stream().allMatch(SchemaChanges.Loss::isAgreed);
      return agreed ? conversion : null;
    } catch (SchemaMismatchException e) {
      return null;
    }
  }

  Plan plan(Schema stored, DeclaredType type, @Nullable Conversion forward)
      throws SchemaMismatchException {
    List<Migration> functions = type.migrations().stream().filter(this::canBeCalled).toList();
    for (Migration function : functions) {
      if (Shapes.areSame(stored, function.from().schema())) {
        return calling(function, new Copy(stored, function.from().isOpaque()), type);
      }
    }
    Planner direct = nested();
    try {
      if (forward instanceof Call) {
        throw new SchemaMismatchException("a function has converted " + place, FUNCTION);
      }
      return absorb(direct, direct.byStructure(stored, type, forward));
    } catch (SchemaMismatchException mismatch) {
      for (Migration function : functions) {
        Conversion before = withoutLoss(stored, function.from());
        if (before != null) {
          return calling(function, before, type);
        }
      }
      throw mismatch;
    }
  }

  /** A list in a record has other bytes than {@code Serializers.listOf} reads. */
  private boolean canBeCalled(Migration function) {
    return !inRecord
        || !(function.from().schema() instanceof Plain)
        || function.from().parts().isEmpty();
  }

  private Planner nested() {
    Planner nested = new Planner();
    nested.place = place;
    nested.inRecord = inRecord;
    nested.changes.isReturn = changes.isReturn;
    return nested;
  }

  private Plan absorb(Planner nested, Plan plan) {
    changes.addAll(nested.changes);
    addsComponents |= nested.addsComponents;
    return plan;
  }

  private Plan calling(Migration function, Conversion before, DeclaredType type) {
    String from = Shapes.title(function.from().schema());
    changes.kept.add("converts %s with the function migratedFrom %s".formatted(place, from));
    changes.obstacles.add("a function converts " + place);
    changes.rewrites = true;
    return new Plan(new Call(before, function.from().schema()), type.schema());
  }

  /** Plans the change of a key, which is found by its bytes. Only names can change. */
  Plan key(Schema stored, DeclaredType type, @Nullable Conversion forward)
      throws SchemaMismatchException {
    Optional<String> difference = SchemaEvolution.keyDifference(stored, type.schema());
    Planner ofKey = nested();
    ofKey.place = "its keys";
    try {
      Plan plan = ofKey.byStructure(stored, type, forward);
      if (!ofKey.changes.rewrites && !ofKey.addsComponents && plan.schema().equals(type.schema())) {
        if (SchemaEvolution.difference(stored, type.schema()).isEmpty()) {
          SchemaEvolution.keyDifference(type.schema(), stored)
              .filter(any -> ofKey.changes.obstacles.isEmpty())
              .ifPresent(any -> changes.obstacles.add("the old code cannot write all keys"));
        }
        return absorb(ofKey, plan);
      }
    } catch (SchemaMismatchException e) {
      String remedy =
          e.remedy().contains("@RenamedFrom") ? "declare a rename with @RenamedFrom" : "";
      throw new SchemaMismatchException(difference.orElse(String.valueOf(e.getMessage())), remedy);
    }
    throw new SchemaMismatchException(difference.orElse("its components have moved"), "");
  }

  private Plan byStructure(Schema stored, DeclaredType type, @Nullable Conversion forward)
      throws SchemaMismatchException {
    Schema wanted = type.schema();
    if (stored.equals(wanted)
        && (forward == null || forward instanceof Copy)
        && type.all().stream().noneMatch(DeclaredType::isOpaque)) {
      return new Plan(new Copy(wanted, false), wanted);
    }
    if (type.isOpaque() || wanted instanceof Schema.ProtobufType) {
      return asItIs(stored, type);
    }
    if (stored instanceof RecordType old && wanted instanceof RecordType now) {
      return record(old, now, type, forward instanceof Components known ? known : null);
    }
    if (stored instanceof EnumType old && wanted instanceof EnumType now) {
      return constants(old, now, type, forward instanceof Constants known ? known : null);
    }
    if (stored instanceof Plain old && wanted instanceof Plain now && isSameContainer(old, now)) {
      return container(old, type, forward instanceof Parts known ? known : null);
    }
    return widened(stored, type);
  }

  private static boolean isSameContainer(Plain old, Plain now) {
    return old.word().equals(now.word())
        && old.brackets() == now.brackets()
        && old.arguments().size() == now.arguments().size()
        && !now.arguments().isEmpty();
  }

  private Plan asItIs(Schema stored, DeclaredType type) throws SchemaMismatchException {
    Optional<String> difference = SchemaEvolution.difference(stored, type.schema());
    if (difference.isPresent()) {
      throw new SchemaMismatchException(difference.get(), FUNCTION);
    }
    Schema merged = SchemaEvolution.merged(stored, type.schema());
    if (SchemaEvolution.difference(merged, stored).isPresent()) {
      changes.obstacles.add("the old code cannot read " + Shapes.title(merged));
    }
    return new Plan(new Copy(merged, type.isOpaque()), merged);
  }

  private Plan widened(Schema stored, DeclaredType type) throws SchemaMismatchException {
    Schema wanted = type.schema();
    if (stored.equals(wanted)) {
      return new Plan(new Copy(wanted, false), wanted);
    }
    Plan plan;
    if (Widening.isExact(stored.text(), wanted.text())) {
      plan = new Plan(new Widen(stored.text(), wanted.text()), wanted);
    } else if (wanted instanceof Plain now && now.text().startsWith("optional(")) {
      Plan content = plan(stored, type.parts().get(0), null);
      Schema schema = new Plain(now.word(), now.brackets(), List.of(content.schema()));
      plan = new Plan(new Wrap(content.conversion()), schema);
    } else {
      throw new SchemaMismatchException(
          "it was " + stored.text() + ", is " + wanted.text(), FUNCTION);
    }
    changes.kept.add(
        "widens %s from %s to %s".formatted(place, Shapes.title(stored), Shapes.title(wanted)));
    changes.obstacles.add("it widens " + place);
    changes.rewrites = true;
    return plan;
  }

  private Plan container(Plain old, DeclaredType type, @Nullable Parts forward)
      throws SchemaMismatchException {
    List<Conversion> parts = new ArrayList<>();
    List<Schema> arguments = new ArrayList<>();
    for (DeclaredType part : type.parts()) {
      int index = parts.size();
      Schema stored = old.arguments().get(index);
      Conversion earlier = forward == null ? null : forward.parts().get(index);
      Plan plan;
      if (index == 0 && SchemaEvolution.hasMapKeys(old)) {
        try {
          plan = key(stored, part, earlier);
        } catch (SchemaMismatchException e) {
          throw e.within("the bytes of a map's keys must not change: ");
        }
      } else if (index == 0 && old.word().equals("map")) {
        plan = distinct(stored, part, earlier);
      } else {
        plan = plan(stored, part, earlier);
      }
      parts.add(plan.conversion());
      arguments.add(plan.schema());
    }
    return new Plan(new Parts(old.word(), parts), new Plain(old.word(), old.brackets(), arguments));
  }

  /** Plans the keys of a {@code Map} in a record. If two became equal, an entry would be lost. */
  private Plan distinct(Schema stored, DeclaredType type, @Nullable Conversion forward)
      throws SchemaMismatchException {
    Planner ofKeys = nested();
    Plan plan = ofKeys.plan(stored, type, forward);
    if (!ofKeys.changes.merges.isEmpty() || !ofKeys.changes.losses.isEmpty()) {
      throw new SchemaMismatchException("different keys of its map could become equal", FUNCTION);
    }
    if (ofKeys.addsComponents) {
      changes.obstacles.add("the keys of " + place + " have a new component");
    }
    return absorb(ofKeys, plan);
  }

  private Plan record(
      RecordType old, RecordType now, DeclaredType type, @Nullable Components forward)
      throws SchemaMismatchException {
    List<String> names = old.components().stream().map(Component::name).toList();
    List<Integer> targets =
        forward == null ? Matching.byName(names, type.members().all()) : Matching.against(forward);
    List<Copy> sources = new ArrayList<>();
    for (Component component : old.components()) {
      int target = targets.get(sources.size());
      sources.add(new Copy(component.type(), target >= 0 && type.parts().get(target).isOpaque()));
      if (target == Matching.NONE) {
        dropped(now.name(), component.name(), type);
      }
    }
    List<Field> fields = new ArrayList<>();
    List<Component> components = new ArrayList<>();
    for (Member member : type.members().all()) {
      int index = fields.size();
      int source = targets.indexOf(index);
      Planner inner = nested();
      inner.place = now.name() + "." + member.name();
      inner.inRecord = true;
      Plan plan;
      if (source < 0) {
        int lost = targets.indexOf(Matching.NONE);
        plan = inner.added(old, now, type, index, lost < 0 ? "" : names.get(lost));
        fields.add(new Field(Field.ADDED, String.valueOf(member.initial()), plan.conversion()));
      } else {
        Conversion earlier = forward == null ? null : forward.fields().get(source).conversion();
        plan = inner.kept(old, now, type, targets, source, earlier);
        fields.add(new Field(source, "", plan.conversion()));
      }
      components.add(new Component(member.name(), absorb(inner, plan).schema()));
    }
    List<Integer> order = targets.stream().filter(target -> target != Matching.NONE).toList();
    if (!order.equals(order.stream().sorted().toList())) {
      changes.kept.add("reorders " + now.name());
    }
    return new Plan(new Components(sources, fields), new RecordType(now.name(), components));
  }

  private void dropped(String record, String component, DeclaredType type) {
    boolean agreed = changes.isReturn || type.members().dropped().contains(component);
    changes.losses.add(new SchemaChanges.Loss(record, component, agreed));
    changes.rewrites = true;
    if (!changes.isReturn) {
      changes.obstacles.add("the values of " + record + "." + component + " are lost");
    }
  }

  private Plan kept(
      RecordType old,
      RecordType now,
      DeclaredType type,
      List<Integer> targets,
      int source,
      @Nullable Conversion forward)
      throws SchemaMismatchException {
    int index = targets.get(source);
    Component was = old.components().get(source);
    String name = now.components().get(index).name();
    if (targets.lastIndexOf(index) != source) {
      throw new SchemaMismatchException(
          "%s would replace both %s and %s"
              .formatted(
                  place, was.name(), old.components().get(targets.lastIndexOf(index)).name()),
          "drop one of them in an upgrade of its own");
    }
    if (!was.name().equals(name)) {
      changes.kept.add("renames %s.%s to %s".formatted(now.name(), was.name(), name));
    }
    changes.rewrites |= source != index;
    try {
      return plan(was.type(), type.parts().get(index), forward);
    } catch (SchemaMismatchException e) {
      throw e.within("component " + name + " of record " + now.name() + ": ");
    }
  }

  /** Plans a new component. {@code lost} is a stored one that it may have been, or is empty. */
  private Plan added(RecordType old, RecordType now, DeclaredType type, int index, String lost)
      throws SchemaMismatchException {
    Member member = type.members().all().get(index);
    if (member.initial() == null) {
      throw new SchemaMismatchException(
          "record %s has a new component %s without a default".formatted(now.name(), member.name()),
          "mark it with @Default"
              + (lost.isEmpty()
                  ? ""
                  : ", or with @RenamedFrom(\"" + lost + "\") if it was renamed"));
    }
    DeclaredType part = type.parts().get(index);
    changes.kept.add("adds " + place);
    addsComponents = true;
    // A stored record may lack empty Optional components at its end.
    changes.rewrites |=
        index < old.components().size()
            || !part.schema().text().startsWith("optional(")
            || !member.initial().equals(EMPTY_OPTIONAL);
    for (DeclaredType within : part.all()) {
      if (within.isOpaque() && !old.text().contains(within.schema().text())) {
        changes.obstacles.add("the old code lacks the serializer of " + place);
      }
    }
    return new Plan(nested().plan(part.schema(), part, null).conversion(), part.schema());
  }

  private Plan constants(EnumType old, EnumType now, DeclaredType type, @Nullable Constants forward)
      throws SchemaMismatchException {
    List<Integer> targets =
        forward == null
            ? Matching.byName(old.constants(), type.members().all())
            : Matching.against(forward, old.constants().size());
    for (int i = 0; i < targets.size(); i++) {
      String was = old.constants().get(i);
      int target = targets.get(i);
      if (target == Matching.NONE) {
        throw new SchemaMismatchException(
            "enum " + now.name() + " has lost its constant " + was,
            "mark the constant that takes its place with @RenamedFrom(\"" + was + "\")");
      }
      String is = now.constants().get(target);
      if (targets.indexOf(target) != targets.lastIndexOf(target) && !was.equals(is)) {
        changes.merges.add("merges %s.%s into %s".formatted(now.name(), was, is));
        changes.obstacles.add("it merges constants of " + now.name());
      } else if (!was.equals(is)) {
        changes.kept.add("renames %s.%s to %s".formatted(now.name(), was, is));
      }
      changes.rewrites |= target != i;
    }
    if (!targets.equals(targets.stream().sorted().toList())) {
      changes.kept.add("reorders " + now.name());
    }
    for (int i = 0; i < now.constants().size(); i++) {
      if (!targets.contains(i)) {
        changes.kept.add("adds " + now.name() + "." + now.constants().get(i));
        changes.obstacles.add("the old code lacks " + now.name() + "." + now.constants().get(i));
      }
    }
    return new Plan(new Constants(targets), now);
  }
}
