package paxoslab.course.download;

import java.io.IOException;
import java.util.regex.Pattern;
import paxoslab.intake.Intake;
import paxoslab.util.TextDecoder;

/** Detects code or a repository URL in the text that a student typed online. */
final class PastedCode {
  private static final Pattern CODE =
      Pattern.compile(
          "\\b(?:class|interface|record)\\s+\\w[^{};]{0,300}\\{"
              + "|\\b(?:package|import)\\s+(?:paxoslab|java)\\."
              + "|\\b(?:github|gitlab|bitbucket|codeberg)\\.[\\w.-]+/\\w");

  /** Matches the redirect page that Canvas writes for a submitted link. */
  private static final Pattern LINK =
      Pattern.compile("http-equiv=\"?refresh\"?[^>]*\\burl=", Pattern.CASE_INSENSITIVE);

  private PastedCode() {}

  static boolean isIn(Download.Content content) throws IOException {
    String text = TextDecoder.decode(content.bytes(Intake.MAX_BYTES_READ));
    String plain =
        text.replaceAll("</?[A-Za-z][^>]*>", " ").replaceAll("&nbsp;|&#160;|\u00a0", " ");
    return CODE.matcher(plain).find() || LINK.matcher(text).find();
  }
}
