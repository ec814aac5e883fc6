package io.cairn.storage.state;

import io.cairn.storage.state.RandomType.Member;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Makes random types and changes, and says what each change does to a value of the model. */
public final class RandomChanges {
  private static final List<String> NUMBERS = List.of("Short", "Integer", "Long", "BigDecimal");

  private final Random random;
  private final List<String> dropped = new ArrayList<>();
  private int names;

  /** {@code back} is null if the change cannot be reversed. */
  public record Change(
      String kind, RandomType type, UnaryOperator<Object> forward, UnaryOperator<Object> back) {}

  public RandomChanges(Random random) {
    this.random = random;
  }

  public RandomType record(int depth) {
    List<Member> members = new ArrayList<>();
    for (int left = 2 + random.nextInt(3); left > 0; left--) {
      members.add(new Member("c" + names++, type(depth), ""));
    }
    return new RandomType("record", "R" + names++, members, "");
  }

  private RandomType type(int depth) {
    int choice = random.nextInt(depth > 0 ? 9 : 5);
    return switch (choice) {
      case 0, 1, 2 -> RandomType.scalar(NUMBERS.get(choice));
      case 3 -> RandomType.scalar("String");
      case 4 ->
          new RandomType("enum", "E" + names++, List.of(constant(), constant(), constant()), "");
      case 5 -> record(depth - 1);
      default ->
          RandomType.container(
              List.of("Optional", "List", "Map").get(choice - 6),
              random.nextBoolean() ? record(depth - 1) : type(0));
    };
  }

  private Member constant() {
    return new Member("K" + names++, null, "");
  }

  /** Returns a change that only a function can make. */
  public Change replacement() {
    RandomType type = record(2);
    return new Change("function", type, old -> type.value(new Random(old.hashCode())), null);
  }

  /** Returns a change at any depth, or null if the place that was drawn allows none. */
  public Change of(RandomType type) {
    if (type.kind().equals("enum")) {
      return ofEnum(type);
    }
    if (type.kind().equals("record")) {
      return ofRecord(type);
    }
    if (type.members().isEmpty()) {
      return widening(type);
    }
    Change inner = of(type.content());
    return inner == null
        ? null
        : new Change(
            inner.kind(),
            RandomType.container(type.kind(), inner.type()),
            value -> RandomType.each(value, inner.forward()),
            inner.back() == null ? null : value -> RandomType.each(value, inner.back()));
  }

  private Change widening(RandomType type) {
    int index = NUMBERS.indexOf(type.kind());
    if (index < 0 || index == NUMBERS.size() - 1) {
      return null;
    }
    String wider = NUMBERS.get(index + 1 + random.nextInt(NUMBERS.size() - 1 - index));
    UnaryOperator<Object> forward =
        value -> {
          long number = ((Number) value).longValue();
          return switch (wider) {
            case "Integer" -> (Object) (int) number;
            case "Long" -> (Object) number;
            default -> BigDecimal.valueOf(number);
          };
        };
    return new Change("widen", RandomType.scalar(wider), forward, null);
  }

  private Change ofEnum(RandomType type) {
    List<Member> members = new ArrayList<>(type.members());
    Member one = members.remove(random.nextInt(members.size()));
    String former = "@RenamedFrom(\"" + one.name() + "\")";
    int choice = random.nextInt(members.isEmpty() ? 2 : 3);
    if (choice == 0) {
      members.add(one);
      members.add(random.nextInt(members.size() + 1), constant());
      return new Change("new constant", type.with(members, ""), value -> value, null);
    }
    String name = choice == 1 ? constant().name() : members.remove(0).name();
    members.add(random.nextInt(members.size() + 1), new Member(name, null, former));
    return new Change(
        choice == 1 ? "rename constant" : "merge constants",
        type.with(members, ""),
        value -> value.equals(one.name()) ? name : value,
        choice == 1 ? value -> value.equals(name) ? one.name() : value : null);
  }

  private Change ofRecord(RandomType type) {
    List<Member> members = new ArrayList<>(type.members());
    int index = random.nextInt(members.size());
    Member one = members.get(index);
    String old = one.name();
    int choice = random.nextInt(10);
    if (choice < 2) {
      return addition(type);
    }
    if (choice == 2) {
      members.remove(index);
      dropped.add(old);
      RandomType without = type.with(members, "@Dropped(\"" + old + "\")");
      return members.isEmpty() ? null : new Change("drop", without, edit(r -> r.remove(old)), null);
    }
    if (choice == 3) {
      Collections.shuffle(members, random);
      return new Change("reorder", type.with(members, ""), value -> value, value -> value);
    }
    if (choice == 4) {
      String name = "c" + names++;
      members.set(index, new Member(name, one.type(), "@RenamedFrom(\"" + old + "\")"));
      return new Change(
          "rename",
          type.with(members, ""),
          edit(record -> record.put(name, record.remove(old))),
          edit(record -> record.put(old, record.remove(name))));
    }
    if (choice == 5 && !one.type().kind().equals("Optional")) {
      members.set(index, new Member(old, RandomType.container("Optional", one.type()), ""));
      UnaryOperator<Object> wrap = edit(r -> r.put(old, Optional.ofNullable(r.get(old))));
      return new Change("wrap", type.with(members, ""), wrap, null);
    }
    return within(type, index);
  }

  private Change within(RandomType type, int index) {
    List<Member> members = new ArrayList<>(type.members());
    String name = members.get(index).name();
    Change inner = of(members.get(index).type());
    if (inner == null) {
      return null;
    }
    members.set(index, new Member(name, inner.type(), ""));
    return new Change(
        inner.kind(),
        type.with(members, ""),
        edit(record -> record.computeIfPresent(name, (any, v) -> inner.forward().apply(v))),
        inner.back() == null
            ? null
            : edit(record -> record.computeIfPresent(name, (any, v) -> inner.back().apply(v))));
  }

  /** A name that was dropped is used again, because its old values must not come back. */
  private Change addition(RandomType type) {
    List<Member> members = new ArrayList<>(type.members());
    String name = dropped.isEmpty() ? "c" + names++ : dropped.remove(dropped.size() - 1);
    if (members.stream().anyMatch(one -> one.name().equals(name))) {
      return null;
    }
    int number = random.nextInt(100);
    int choice = random.nextInt(3);
    Object initial = List.of(number, Optional.empty(), List.of()).get(choice);
    Member added =
        switch (choice) {
          case 0 -> new Member(name, RandomType.scalar("Integer"), "@Default(\"" + number + "\")");
          case 1 -> new Member(name, RandomType.container("Optional", type(0)), "");
          default -> new Member(name, RandomType.container("List", record(0)), "@Default");
        };
    members.add(random.nextBoolean() ? members.size() : random.nextInt(members.size()), added);
    return new Change(
        "add",
        type.with(members, ""),
        edit(record -> record.put(name, initial)),
        edit(record -> record.remove(name)));
  }

  @SuppressWarnings("unchecked") // The model holds a record as such a map.
  private static UnaryOperator<Object> edit(Consumer<Map<String, Object>> change) {
    return value -> {
      Map<String, Object> copy = new HashMap<>((Map<String, Object>) value);
      change.accept(copy);
      return copy;
    };
  }
}
