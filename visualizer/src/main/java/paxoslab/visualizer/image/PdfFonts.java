package paxoslab.visualizer.image;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.Map;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import paxoslab.visualizer.drawing.canvas.Typeface;

/**
 * Embeds in a PDF the characters that it uses of the bundled typefaces. Close it after saving the
 * document, which reads the fonts' files.
 */
final class PdfFonts implements Closeable {
  private final PDDocument document;
  private final Map<Typeface, Embedded> loaded = new EnumMap<>(Typeface.class);

  record Embedded(PDType0Font font, TrueTypeFont file, CmapLookup glyphs) {
    /** The text with a question mark for each character that the font lacks. */
    String writable(String text) {
      StringBuilder writable = new StringBuilder();
      text.codePoints()
          .map(character -> glyphs.getGlyphId(character) == 0 ? '?' : character)
          .forEach(writable::appendCodePoint);
      return writable.toString();
    }
  }

  PdfFonts(PDDocument document) {
    this.document = document;
  }

  Embedded get(Typeface face) throws IOException {
    Embedded embedded = loaded.get(face);
    if (embedded == null) {
      embedded = load(face);
      loaded.put(face, embedded);
    }
    return embedded;
  }

  private Embedded load(Typeface face) throws IOException {
    try (InputStream in = face.open()) {
      TrueTypeFont file = new TTFParser().parse(new RandomAccessReadBuffer(in));
      // Texts are measured without ligatures, and a search for "first" must find its "fi".
      file.setEnableGsub(false);
      PDType0Font font = PDType0Font.load(document, file, /* embedSubset= */ true);
      return new Embedded(font, file, file.getUnicodeCmapLookup());
    }
  }

  @Override
  public void close() throws IOException {
    for (Embedded embedded : loaded.values()) {
      embedded.file().close();
    }
  }
}
