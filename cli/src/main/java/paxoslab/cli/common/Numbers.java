package paxoslab.cli.common;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Numbers in words, and numbers on the command line, with short error messages. */
public final class Numbers {
  private Numbers() {}

  /** A seed: a whole number, 0 or more. */
  public static final class Seed implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return number(text, 0, Long.MAX_VALUE);
    }
  }

  /** A number of things: 1 or more. */
  public static final class Count implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return (int) number(text, 1, Integer.MAX_VALUE);
    }
  }

  private static long number(String text, long least, long most) {
    try {
      long number = Long.parseLong(text.strip());
      if (number < least || number > most) {
        throw new TypeConversionException(
            "'%s' is %s %d"
                .formatted(
                    text,
                    number < least ? "less than" : "more than",
                    number < least ? least : most));
      }
      return number;
    } catch (NumberFormatException e) {
      throw new TypeConversionException("'" + text + "' is not a number");
    }
  }
}
