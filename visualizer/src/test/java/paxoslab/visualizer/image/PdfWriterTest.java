package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;

class PdfWriterTest {
  private static final int BLACK = 0xff000000;

  private static Drawing drawing(Mark... marks) {
    return new Drawing(400, 200, 0xffffffff, List.of(marks));
  }

  private static Mark words(String text, Mark.Font font) {
    return new Mark.Words(new Point(10, 180), text, font, BLACK);
  }

  private static byte[] pdf(Drawing... drawings) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<PdfWriter.Page> pages =
        Stream.of(drawings).map(drawing -> new PdfWriter.Page("slide", () -> drawing)).toList();
    PdfWriter.write("A talk", pages, out, _ -> {});
    return out.toByteArray();
  }

  @Test
  void everyKindOfMarkLooksAsInAnImage() throws IOException {
    Drawing drawing =
        drawing(
            new Mark.Box(10, 10, 60, 40, 12, 0xff0156c1),
            new Mark.Box(80, 10, -5, 40, 0, BLACK),
            new Mark.Line(new Point(90, 20), new Point(190, 20), 8, 20, BLACK),
            new Mark.Path(List.of(new Point(40, 30), new Point(120, 90)), 30, 0, 0x80c28912),
            new Mark.Area(
                List.of(new Point(200, 10), new Point(260, 10), new Point(230, 70)), BLACK),
            new Mark.Disc(new Point(310, 40), 25, 0xff28a593),
            new Mark.Ring(new Point(310, 110), 25, 8, 0xffad0204),
            new Mark.Cross(new Point(200, 110), 20, 8, BLACK),
            words("first", new Mark.Font(60, /* bold= */ true)),
            new Mark.Words(new Point(250, 190), "a ∀", new Mark.Font(50, false), BLACK));
    BufferedImage expected = ImagePainter.paint(drawing);

    try (PDDocument document = Loader.loadPDF(pdf(drawing))) {
      PDFRenderer renderer = new PDFRenderer(document);
      renderer.setRenderingHints(
          new RenderingHints(
              Map.of(
                  RenderingHints.KEY_ANTIALIASING,
                  RenderingHints.VALUE_ANTIALIAS_ON,
                  RenderingHints.KEY_STROKE_CONTROL,
                  RenderingHints.VALUE_STROKE_PURE)));
      BufferedImage page = renderer.renderImage(0, /* scale= */ 2);
      int differentPixels = 0;
      for (int x = 0; x < expected.getWidth(); x++) {
        for (int y = 0; y < expected.getHeight(); y++) {
          int blue = new Color(page.getRGB(x, y)).getBlue();
          // The two painters smooth the edges differently.
          differentPixels +=
              Math.abs(blue - new Color(expected.getRGB(x, y)).getBlue()) > 90 ? 1 : 0;
        }
      }
      assertThat(differentPixels).as("the smallest mark has over 500").isLessThan(250);
      assertThat(document.getPage(0).getResources().getXObjectNames()).as("images").isEmpty();
    }
  }

  @Test
  void textsCanBeExtractedEvenWithCharactersThatTheTypefaceLacks() throws IOException {
    List<String> texts = List.of("p0’s first offer → \"a\"", "値 is chosen 🎉", "n >= promised");
    byte[] file =
        pdf(
            drawing(words(texts.get(0), new Mark.Font(20, /* bold= */ true))),
            drawing(words(texts.get(1), new Mark.Font(20, /* bold= */ false))),
            drawing(words(texts.get(2), Mark.Font.code(20))));

    try (PDDocument document = Loader.loadPDF(file)) {
      assertThat(new PDFTextStripper().getText(document).lines()).isEqualTo(texts);
      assertThat(document.getDocumentCatalog().getDocumentOutline().children()).hasSize(3);
      PDResources resources = document.getPage(0).getResources();
      assertThat(resources.getFontNames()).isNotEmpty();
      for (COSName name : resources.getFontNames()) {
        assertThat(resources.getFont(name).isEmbedded()).isTrue();
      }
    }
  }

  @Test
  void theSameSlidesGiveTheSameFile() throws IOException {
    Drawing slide = drawing(words("chosen", new Mark.Font(20, /* bold= */ false)));

    assertThat(pdf(slide)).isEqualTo(pdf(slide));
  }
}
