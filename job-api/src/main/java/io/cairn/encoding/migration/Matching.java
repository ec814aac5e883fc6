package io.cairn.encoding.migration;

import io.cairn.encoding.migration.Conversion.Components;
import io.cairn.encoding.migration.Conversion.Constants;
import io.cairn.encoding.migration.Conversion.Field;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.DeclaredType;
import io.cairn.encoding.typed.DeclaredType.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds what has become of the stored components of a record, or the stored constants of an enum.
 * The result has, for each stored name, the index of the member that continues it, or {@link
 * #NONE}.
 *
 * <p>A declared rename may stay in the code for ever, and its former name may be used again. So it
 * applies only if the stored type has nothing else for the member, or nothing else for the name.
 */
final class Matching {
  static final int NONE = -1;

  private Matching() {}

  static List<Integer> byName(List<String> stored, List<Member> members) {
    List<Integer> targets = new ArrayList<>(Collections.nCopies(stored.size(), NONE));
    // One rename can free the name for another, as when b becomes c and a becomes b.
    for (int round = 0; round < members.size() && renameFirst(stored, members, targets); ) {
      round++;
    }
    for (int i = 0; i < members.size(); i++) {
      int same = stored.indexOf(members.get(i).name());
      if (same >= 0 && targets.get(same) == NONE) {
        targets.set(same, i);
      }
    }
    for (int i = 0; i < members.size(); i++) {
      claimFormerNames(stored, members.get(i), i, targets);
    }
    return targets;
  }

  private static boolean renameFirst(
      List<String> stored, List<Member> members, List<Integer> targets) {
    boolean renamed = false;
    for (int i = 0; i < members.size(); i++) {
      int same = stored.indexOf(members.get(i).name());
      if (same < 0 || targets.get(same) != NONE) {
        renamed |= claimFormerNames(stored, members.get(i), i, targets);
      }
    }
    return renamed;
  }

  private static boolean claimFormerNames(
      List<String> stored, Member member, int index, List<Integer> targets) {
    boolean claimed = false;
    for (String former : member.formerNames()) {
      int source = stored.indexOf(former);
      if (source >= 0 && targets.get(source) == NONE) {
        targets.set(source, index);
        claimed = true;
      }
    }
    return claimed;
  }

  /** Matches for a return to the earlier type, whose code cannot know the later names. */
  static List<Integer> against(Components forward) {
    return forward.fields().stream()
        .map(field -> field.source() == Field.ADDED ? NONE : field.source())
        .toList();
  }

  /** A constant into which several were merged cannot be told apart again. */
  static List<Integer> against(Constants forward, int stored) {
    List<Integer> targets = new ArrayList<>();
    for (int i = 0; i < stored; i++) {
      int origin = forward.targets().indexOf(i);
      targets.add(origin == forward.targets().lastIndexOf(i) ? origin : NONE);
    }
    return targets;
  }

  /**
   * Returns whether an annotation gives a stored component or constant another fate than a return
   * to the earlier type would. The code is then a further version, whose schema only looks
   * familiar.
   */
  static boolean contradictsReturn(Schema stored, DeclaredType type, Conversion forward) {
    List<Member> members = type.members().all();
    if (type.isOpaque()) {
      return false;
    }
    if (stored instanceof Schema.EnumType old && forward instanceof Constants known) {
      List<Integer> back = against(known, old.constants().size());
      List<Integer> named = byName(old.constants(), members);
      return IntStream.range(0, named.size())
          .anyMatch(
              i ->
                  !named.get(i).equals(back.get(i))
                      && isRenamed(old.constants().get(i), named.get(i), members));
    }
    if (stored instanceof Schema.RecordType old && forward instanceof Components known) {
      return contradictsInRecord(old, type, known);
    }
    return stored instanceof Schema.Plain old
        && forward instanceof Conversion.Parts known
        && IntStream.range(0, type.parts().size())
            .anyMatch(
                i ->
                    contradictsReturn(
                        old.arguments().get(i), type.parts().get(i), known.parts().get(i)));
  }

  private static boolean contradictsInRecord(
      Schema.RecordType old, DeclaredType type, Components forward) {
    List<Member> members = type.members().all();
    List<String> names = old.components().stream().map(Schema.Component::name).toList();
    List<Integer> back = against(forward);
    List<Integer> named = byName(names, members);
    for (int i = 0; i < names.size(); i++) {
      int target = named.get(i);
      // A rename onto a component that is stored too is left over from an earlier change.
      boolean annotated =
          target == NONE
              ? type.members().dropped().contains(names.get(i))
              : isRenamed(names.get(i), target, members)
                  && Collections.frequency(named, target) == 1;
      int earlier = back.get(i);
      if ((annotated && target != earlier)
          || (earlier != NONE
              && contradictsReturn(
                  old.components().get(i).type(),
                  type.parts().get(earlier),
                  forward.fields().get(i).conversion()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRenamed(String stored, int target, List<Member> members) {
    return target != NONE && !members.get(target).name().equals(stored);
  }
}
