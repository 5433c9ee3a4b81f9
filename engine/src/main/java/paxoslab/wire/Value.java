package paxoslab.wire;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value as a tree that no class loader owns. Immutable; equal if the trees are. Runs compare many
 * values, and a record's generated {@code equals} is slow until the optimizing JIT has run, so the
 * common kinds have their own.
 */
public sealed interface Value {
  /** Its length: about the characters of its texts, and one for each other part. */
  default long letters() {
    return 1;
  }

  /** The same value with other texts. */
  default Value withTexts(UnaryOperator<String> change) {
    return this;
  }

  /** The same value with types as traces show them: without their packages. */
  default Value unqualified() {
    return this;
  }

  /** A record's field values or a list's items; none for other values. */
  default Stream<Value> parts() {
    if (this instanceof Struct record) {
      return record.fields().stream().map(Field::value);
    }
    return this instanceof Sequence list ? list.items().stream() : Stream.empty();
  }

  /** This value, and then its parts at any depth. */
  default Stream<Value> withAllParts() {
    return Stream.concat(Stream.of(this), parts().flatMap(Value::withAllParts));
  }

  /** True if this value equals the other, or has it as a part at any depth. */
  default boolean contains(Value part) {
    return equals(part) || parts().anyMatch(value -> value.contains(part));
  }

  record Text(String text) implements Value {
    @Override
    public long letters() {
      return Math.max(1, text.length());
    }

    @Override
    public Value withTexts(UnaryOperator<String> change) {
      return new Text(change.apply(text));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Text its && text.equals(its.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }

    @Override
    public String toString() {
      return '"' + text + '"';
    }
  }

  /** A boxed primitive. */
  record Scalar(Object boxed) implements Value {
    /** The name of the primitive type, such as {@code int}. */
    public String type() {
      return switch (boxed.getClass().getSimpleName()) {
        case "Integer" -> "int";
        case "Character" -> "char";
        default -> boxed.getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT);
      };
    }

    /** The value as Java code, which shows its type: {@code 7}, {@code 7L} or {@code '7'}. */
    String literal() {
      return switch (type()) {
        case "long" -> boxed + "L";
        case "float" -> boxed + "f";
        case "char" -> "'" + boxed + "'";
        case "byte", "short" -> "(" + type() + ") " + boxed;
        default -> boxed.toString();
      };
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Scalar its && boxed.equals(its.boxed);
    }

    @Override
    public int hashCode() {
      return boxed.hashCode();
    }

    @Override
    public String toString() {
      return boxed.toString();
    }
  }

  /** An enum constant; the type is the binary name of its class. */
  record Constant(String type, String constant) implements Value {
    @Override
    public Value unqualified() {
      return new Constant(Value.shortType(type), constant);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Constant its
          && type.equals(its.type)
          && constant.equals(its.constant);
    }

    @Override
    public int hashCode() {
      return 31 * type.hashCode() + constant.hashCode();
    }

    @Override
    public String toString() {
      return constant;
    }
  }

  /** A record; the type is the binary name of its class. */
  record Struct(String type, List<Field> fields) implements Value {
    public Struct {
      fields = List.copyOf(fields);
    }

    /** The value of the field with this name, if there is one. */
    public Optional<Value> field(String name) {
      for (Field field : fields) {
        if (field.name().equals(name)) {
          return Optional.of(field.value());
        }
      }
      return Optional.empty();
    }

    /** The name of the record's class, without its package or the enclosing class's name. */
    public String simpleName() {
      String name = Value.shortType(type);
      return name.substring(name.lastIndexOf('$') + 1);
    }

    @Override
    public long letters() {
      long letters = 1;
      for (int i = 0; i < fields.size(); i++) {
        letters += lettersOf(fields.get(i).value());
      }
      return letters;
    }

    @Override
    public Value withTexts(UnaryOperator<String> change) {
      return new Struct(
          type,
          fields.stream().map(f -> new Field(f.name(), f.value().withTexts(change))).toList());
    }

    @Override
    public Value unqualified() {
      return new Struct(
          Value.shortType(type),
          fields.stream().map(f -> new Field(f.name(), f.value().unqualified())).toList());
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Struct its && type.equals(its.type) && same(fields, its.fields);
    }

    @Override
    public int hashCode() {
      return 31 * type.hashCode() + fields.hashCode();
    }

    @Override
    public String toString() {
      StringJoiner parts = new StringJoiner(", ", Value.shortType(type) + "[", "]");
      fields.forEach(f -> parts.add(f.name() + "=" + f.value()));
      return parts.toString();
    }
  }

  record Field(String name, Value value) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Field its && name.equals(its.name) && value.equals(its.value);
    }

    @Override
    public int hashCode() {
      return 31 * name.hashCode() + value.hashCode();
    }
  }

  record Sequence(List<Value> items) implements Value {
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public long letters() {
      long letters = 1;
      for (int i = 0; i < items.size(); i++) {
        letters += lettersOf(items.get(i));
      }
      return letters;
    }

    @Override
    public Value withTexts(UnaryOperator<String> change) {
      return new Sequence(items.stream().map(item -> item.withTexts(change)).toList());
    }

    @Override
    public Value unqualified() {
      return new Sequence(items.stream().map(Value::unqualified).toList());
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Sequence its && same(items, its.items);
    }

    @Override
    public int hashCode() {
      return items.hashCode();
    }

    @Override
    public String toString() {
      return items.toString();
    }
  }

  /** A null inside a record or a list; never a whole value. */
  record Nil() implements Value {
    @Override
    public String toString() {
      return "null";
    }
  }

  /** Most parts are numbers, and a call through the interface costs more than this test. */
  private static long lettersOf(Value part) {
    return part instanceof Scalar ? 1 : part.letters();
  }

  private static boolean same(List<?> one, List<?> other) {
    int size = one.size();
    if (size != other.size()) {
      return false;
    }
    for (int i = 0; i < size && one != other; i++) {
      if (!one.get(i).equals(other.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** A class name without its package, as traces show it: {@code PaxosPeer$Op}. */
  static String shortType(String binaryName) {
    return binaryName.substring(binaryName.lastIndexOf('.') + 1);
  }
}
