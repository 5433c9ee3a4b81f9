package paxoslab.visualizer.image;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDDocumentOutline;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.apache.pdfbox.util.Matrix;
import paxoslab.visualizer.drawing.canvas.Drawing;

/** Writes slides as a PDF, with one page and one bookmark for each. */
final class PdfWriter {
  /** A slide of 1920 by 1080 pixels gets the usual size of presentation programs, 960 by 540. */
  private static final float POINTS_PER_PIXEL = 0.5f;

  /** A slide, which is drawn only when it is needed, with {@link ImagePainter#measure}. */
  record Page(String bookmark, Supplier<Drawing> drawing) {}

  private PdfWriter() {}

  /** Writes the pages, and reports the progress to {@code percent}. */
  static void write(String title, List<Page> pages, OutputStream out, IntConsumer percent)
      throws IOException {
    try (PDDocument document = new PDDocument();
        PdfFonts fonts = new PdfFonts(document)) {
      document.getDocumentInformation().setTitle(title);
      document.getDocumentInformation().setCreator("Paxos Lab");
      // Otherwise the id comes from the clock, and the same talk never gives the same file.
      document.setDocumentId(0L);
      PDDocumentOutline bookmarks = new PDDocumentOutline();
      document.getDocumentCatalog().setDocumentOutline(bookmarks);
      for (Page page : pages) {
        PDOutlineItem bookmark = new PDOutlineItem();
        bookmark.setTitle(page.bookmark());
        bookmark.setDestination(addPage(document, page.drawing().get(), fonts));
        bookmarks.addLast(bookmark);
        percent.accept(100 * document.getNumberOfPages() / pages.size());
      }
      document.save(out);
    }
  }

  private static PDPage addPage(PDDocument document, Drawing drawing, PdfFonts fonts)
      throws IOException {
    float width = (float) drawing.width() * POINTS_PER_PIXEL;
    float height = (float) drawing.height() * POINTS_PER_PIXEL;
    PDPage page = new PDPage(new PDRectangle(width, height));
    document.addPage(page);
    try (PDPageContentStream content = new PDPageContentStream(document, page)) {
      // A drawing counts pixels from the top, and a page points from the bottom.
      content.transform(new Matrix(POINTS_PER_PIXEL, 0, 0, -POINTS_PER_PIXEL, 0, height));
      new PdfPainter(content, fonts).paint(drawing);
    }
    return page;
  }
}
