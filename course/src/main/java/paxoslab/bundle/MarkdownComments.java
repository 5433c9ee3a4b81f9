package paxoslab.bundle;

import java.util.regex.Pattern;

/**
 * Removes the HTML comments from a page for students, because authors write those for the staff.
 */
final class MarkdownComments {
  /** Code comes first, because a comment in it is part of the text. */
  private static final Pattern CODE_OR_COMMENT =
      Pattern.compile(
          "(?ms)(?<code>^ *(?<fence>`{3,}|~{3,}).*?^ *\\k<fence>|(?<ticks>`+)[^\\n]*?\\k<ticks>)"
              + "|<!--.*?-->");

  private MarkdownComments() {}

  static String remove(String page) {
    return CODE_OR_COMMENT
        .matcher(page)
        .replaceAll(match -> match.group("code") == null ? "" : "$0");
  }
}
