package paxoslab.visualizer.image;

/**
 * Connects a lecture's page to the rest of a site. Addresses are relative to the page, and empty if
 * nothing comes before or after it.
 *
 * @param head the elements that load the site's own style sheets and scripts, as HTML
 * @param tools the links and buttons beside the title, as HTML
 * @param contents the table of contents, as HTML
 * @param nextLabel the label of the forward button on the last slide
 */
public record LectureLinks(
    String head, String tools, String contents, String previous, String next, String nextLabel) {
  static final LectureLinks NONE = new LectureLinks("", "", "", "", "", "");
}
