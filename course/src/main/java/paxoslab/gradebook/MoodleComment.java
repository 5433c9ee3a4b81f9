package paxoslab.gradebook;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.util.Markup;

/**
 * Merges the grader's comment into a student's feedback in Moodle. Importing a worksheet replaces
 * whole comments and treats them as HTML, so teachers' text must be included again. Older Moodle
 * versions export that HTML. Newer ones strip all tags, so only the quotation marks show where the
 * grader's part ends.
 *
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/public/mod/assign/feedback/offline/locallib.php">Moodle's
 *     import</a>
 * @see <a
 *     href="https://github.com/moodle/moodle/blob/main/public/lib/table/classes/base_export_format.php">its
 *     export</a>
 */
final class MoodleComment {
  private static final String AUTHOR = "Paxos Lab: ";

  private static final Pattern GRADER_COMMENT =
      Pattern.compile("(?s)<p[^>]*>\\s*" + AUTHOR + ".*?</p>|" + AUTHOR + "\u201c.*?\u201d");

  /** Matches markup that is common in HTML and rare in plain text. */
  private static final Pattern MARKUP = Pattern.compile("</\\w+>|<(?:br|img)\\b|&#?\\w+;");

  private MoodleComment() {}

  /** Wraps the grader's text so that a later export can find it again. */
  static String wrap(String text) {
    return "<p>" + AUTHOR + "\u201c" + GradeHtml.escape(text.replace('\u201d', '"')) + "\u201d</p>";
  }

  /** Replaces the grader's part of a comment and keeps the rest. */
  static String merge(String comment, String text) {
    String html =
        MARKUP.matcher(comment).find() ? comment : Markup.escape(comment).replaceAll("\\R", "<br>");
    Matcher graderPart = GRADER_COMMENT.matcher(html);
    if (graderPart.find()) {
      return graderPart.replaceFirst(Matcher.quoteReplacement(wrap(text)));
    }
    return html + wrap(text);
  }
}
