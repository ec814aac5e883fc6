package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.schema.SchemaEvolution;
import io.cairn.encoding.typed.DeclaredType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schemas that the values of one state may have, in one task. This class is immutable.
 *
 * <p>A state begins with plain values. When a new schema would misread them, the state gets a new
 * <em>version</em>, and each value that is written from then on begins with the version's
 * <em>tag</em>. For each older version that values may still have, the history holds the conversion
 * to the present schema. The owner of the state rewrites those values in the background, and then
 * calls {@link #migrated}.
 *
 * <p>A tag is a hash of the previous tag and of the change. All tasks therefore choose the same one
 * without asking each other, and a rescale can put their values together.
 */
@Internal
public final class SchemaHistory {
  /** The tag of the version whose values have no tag. */
  static final long PLAIN = 0;

  /**
   * The most older versions. They add up only if upgrades follow each other faster than the values
   * are rewritten.
   */
  static final int MAX_OLDER = 16;

  /** How many changes in a row can be taken back. */
  static final int MAX_STEPS = 4;

  /**
   * A tag begins with the bytes 255 and 0, with which no record, enum, string or list begins. The
   * other 48 bits keep it apart from plain values of other types, which were written before the tag
   * could be known.
   */
  private static final long TAG_START = 0xff00L << 48;

  final String schema;
  final long tag;
  final List<Version> older;
  final List<Step> steps;
  final int nextKeyGroup;

  /** An older version, with the conversion from its schema to the present one. */
  record Version(long tag, String schema, Conversion conversion) {}

  /**
   * A change that may be taken back.
   *
   * @param schema the schema before the change
   */
  record Step(String schema, Conversion forward) {}

  /** The history after a new schema was declared, and what that changes. */
  public record Evolved(SchemaHistory history, SchemaChanges changes) {}

  SchemaHistory(String schema, long tag, List<Version> older, List<Step> steps, int nextKeyGroup) {
    this.schema = schema;
    this.tag = tag;
    this.older = List.copyOf(older);
    this.steps = List.copyOf(steps);
    this.nextKeyGroup = nextKeyGroup;
  }

  /** Returns the history of a state whose values are all plain, and of this schema. */
  public static SchemaHistory of(String schema) {
    return new SchemaHistory(schema, PLAIN, List.of(), List.of(), 0);
  }

  /** Reads what {@link #bytes} has returned. */
  public static SchemaHistory read(byte[] bytes) throws IOException {
    return HistoryFormat.read(bytes);
  }

  public byte[] bytes() {
    return HistoryFormat.write(this);
  }

  /** Returns the present schema, such as {@code value<long>}. */
  public String schema() {
    return schema;
  }

  /** Returns whether new values are written with a tag. */
  public boolean isTagged() {
    return tag != PLAIN;
  }

  /** Returns whether equal bytes mean the same in the present schemas of both histories. */
  public boolean hasVersionOf(SchemaHistory other) {
    return tag == other.tag;
  }

  /** Returns whether the schema says all that there is to know. */
  public boolean isEmpty() {
    return !isTagged() && steps.isEmpty();
  }

  /** Returns whether some values may still have an older version. */
  public boolean isMigrating() {
    return !older.isEmpty();
  }

  /** Returns the first key group that may have values of an older version. */
  public int nextKeyGroup() {
    return nextKeyGroup;
  }

  /** Returns this history after the values before a key group have been rewritten. */
  public SchemaHistory migratedBefore(int keyGroup) {
    return new SchemaHistory(schema, tag, older, steps, keyGroup);
  }

  /** Returns this history after all values have been rewritten. */
  public SchemaHistory migrated() {
    return new SchemaHistory(schema, tag, List.of(), steps, 0);
  }

  /** Returns this history after all values have been rewritten without a tag. */
  public SchemaHistory untagged() {
    return new SchemaHistory(schema, PLAIN, List.of(), steps, 0);
  }

  /**
   * Returns this history with the changes that another state can take back. Both states must hold
   * containers of the same type, as {@code value<panes(A)>} and {@code map<K,pane-node(A)>} do.
   */
  public SchemaHistory withStepsOf(SchemaHistory other) {
    List<Step> taken = new ArrayList<>();
    for (Step step : other.steps) {
      Step own = transplanted(Schema.parse(schema), Schema.parse(step.schema()), step.forward(), 2);
      if (own == null) {
        return this;
      }
      taken.add(own);
    }
    return new SchemaHistory(schema, tag, older, taken, nextKeyGroup);
  }

  /**
   * Puts the content of another container, with its conversion, in the place of the last argument.
   */
  private static @Nullable Step transplanted(
      Schema own, Schema other, Conversion forward, int depth) {
    if (depth == 0) {
      return new Step(other.text(), forward);
    }
    if (!(own instanceof Schema.Plain outer
        && other instanceof Schema.Plain source
        && forward instanceof Conversion.Parts known)) {
      return null;
    }
    List<Schema> arguments = new ArrayList<>(outer.arguments());
    int last = source.arguments().size() - 1;
    Step content =
        transplanted(
            arguments.remove(arguments.size() - 1),
            source.arguments().get(last),
            known.parts().get(last),
            depth - 1);
    if (content == null) {
      return null;
    }
    List<Conversion> parts = new ArrayList<>();
    arguments.forEach(argument -> parts.add(new Conversion.Copy(argument, true)));
    parts.add(content.forward());
    arguments.add(Schema.parse(content.schema()));
    return new Step(
        new Schema.Plain(outer.word(), outer.brackets(), arguments).text(),
        new Conversion.Parts(outer.word(), parts));
  }

  /**
   * Declares the type of the state, such as {@code map<K,V>}.
   *
   * @param keepsVersions false if a release before 0.5.0 may have to read the state
   */
  public Evolved evolve(DeclaredType type, boolean keepsVersions) throws SchemaMismatchException {
    return evolve(type, keepsVersions, false);
  }

  /**
   * Declares the type of the state, in an upgrade or in a rollback.
   *
   * @param rollback whether the code is known to be a previous version. Its annotations then speak
   *     of still older schemas, and do not overrule a return to the recorded one.
   */
  public Evolved evolve(DeclaredType type, boolean keepsVersions, boolean rollback)
      throws SchemaMismatchException {
    return change(type, keepsVersions, rollback, false);
  }

  /** Does the same as {@link #evolve} for the keys of an operator, which keep their bytes. */
  public Evolved evolveKeys(DeclaredType type, boolean keepsVersions)
      throws SchemaMismatchException {
    return evolveKeys(type, keepsVersions, false);
  }

  /** Declares the type of the keys, in an upgrade or in a rollback. */
  public Evolved evolveKeys(DeclaredType type, boolean keepsVersions, boolean rollback)
      throws SchemaMismatchException {
    return change(type, keepsVersions, rollback, true);
  }

  private Evolved change(
      DeclaredType declared, boolean keepsVersions, boolean rollback, boolean ofKeys)
      throws SchemaMismatchException {
    Planner planner = new Planner();
    String text = declared.schema().text();
    if (text.equals(schema)) {
      return new Evolved(this, planner.changes);
    }
    // A custom serializer's name may contain brackets or commas, and so hide the structure.
    boolean clear = Schema.parse(text).equals(declared.schema());
    DeclaredType type = clear ? declared : DeclaredType.opaque(text, null);
    Schema stored = Schema.parse(schema);
    Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    if (last != null
        && (!isReturnTo(last, stored, type.schema())
            || (!rollback && Matching.contradictsReturn(stored, type, last.forward())))) {
      last = null;
    }
    planner.changes.isReturn = last != null;
    Conversion forward = last == null ? null : last.forward();
    Planner.Plan plan =
        ofKeys ? planner.key(stored, type, forward) : planner.plan(stored, type, forward);
    if (plan.schema().equals(stored) && !planner.changes.rewrites) {
      return new Evolved(this, new SchemaChanges());
    }
    SchemaHistory next =
        keepsVersions || !isEmpty() ? after(plan, planner.changes) : inPlace(plan, planner.changes);
    return new Evolved(next, planner.changes);
  }

  /** The new name of a class is a change of its own, which a return to the old name takes back. */
  private static boolean isReturnTo(Step last, Schema stored, Schema wanted) {
    return last.schema().equals(wanted.text())
        || (Shapes.areSame(Schema.parse(last.schema()), wanted) && !Shapes.areSame(stored, wanted));
  }

  private SchemaHistory inPlace(Planner.Plan plan, SchemaChanges changes)
      throws SchemaMismatchException {
    if (changes.rewrites) {
      throw new SchemaMismatchException(
          "this change needs format level 13", "upgrade the whole cluster to release 0.5.0 first");
    }
    if (SchemaEvolution.difference(plan.schema(), Schema.parse(schema)).isPresent()) {
      changes.obstacles.add("the way back needs format level 13");
    }
    return of(plan.schema().text());
  }

  private SchemaHistory after(Planner.Plan plan, SchemaChanges changes)
      throws SchemaMismatchException {
    String next = plan.schema().text();
    List<Version> versions = new ArrayList<>();
    for (Version one : older) {
      versions.add(new Version(one.tag(), one.schema(), one.conversion().then(plan.conversion())));
    }
    List<Step> stack = new ArrayList<>(steps);
    if (changes.isReturn) {
      stack.remove(stack.size() - 1);
    } else {
      stack.add(new Step(schema, plan.conversion()));
      stack.subList(0, Math.max(0, stack.size() - MAX_STEPS)).clear();
    }
    if (!changes.rewrites) {
      return new SchemaHistory(next, tag, versions, stack, nextKeyGroup);
    }
    if (versions.size() >= MAX_OLDER && !changes.isReturn) {
      throw new SchemaMismatchException(
          "its values still have " + versions.size() + " earlier schemas",
          "let the job run until it has rewritten them");
    }
    versions.add(new Version(tag, schema, plan.conversion()));
    return new SchemaHistory(next, tagAfter(next), versions, stack, 0);
  }

  private long tagAfter(String next) {
    try {
      byte[] change = (tag + "\n" + schema + "\n" + next).getBytes(StandardCharsets.UTF_8);
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(change);
      return TAG_START | ByteBuffer.wrap(hash).getLong() >>> Short.SIZE;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /**
   * Returns the history of this task's and another task's values together, or nothing if the values
   * could not be told apart. The tasks may have rewritten different shares of their values.
   */
  public Optional<SchemaHistory> merge(SchemaHistory other) {
    if (!schema.equals(other.schema)) {
      return Optional.empty();
    }
    if (!isTagged() && other.isTagged()) {
      return other.merge(this);
    }
    Map<Long, Version> versions = new LinkedHashMap<>();
    List<Version> all = new ArrayList<>(older);
    all.addAll(other.older);
    if (other.tag != tag) {
      all.add(new Version(other.tag, schema, new Conversion.Copy(Schema.parse(schema), false)));
    }
    for (Version version : all) {
      Version known = versions.putIfAbsent(version.tag(), version);
      if (version.tag() == tag || (known != null && !known.schema().equals(version.schema()))) {
        return Optional.empty();
      }
    }
    int next = Math.min(firstOldGroup(), other.tag == tag ? other.firstOldGroup() : 0);
    return Optional.of(
        new SchemaHistory(
            schema, tag, List.copyOf(versions.values()), steps, versions.isEmpty() ? 0 : next));
  }

  private int firstOldGroup() {
    return isMigrating() ? nextKeyGroup : Integer.MAX_VALUE;
  }

  /**
   * Returns a history in which plain values have an earlier schema of this state, or nothing if
   * that schema is not remembered. It serves to compare two checkpoints.
   */
  public Optional<SchemaHistory> since(String earlier) {
    Conversion conversion = null;
    for (int i = steps.size() - 1; i >= 0; i--) {
      Step step = steps.get(i);
      conversion = conversion == null ? step.forward() : step.forward().then(conversion);
      if (step.schema().equals(earlier)) {
        List<Version> only = List.of(new Version(PLAIN, earlier, conversion));
        return Optional.of(new SchemaHistory(schema, TAG_START, only, List.of(), 0));
      }
    }
    return Optional.empty();
  }
}
