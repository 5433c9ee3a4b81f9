package paxoslab.visualizer.image;

import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.DataBufferByte;
import java.awt.image.DataBufferInt;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import paxoslab.visualizer.drawing.canvas.Drawing;

/**
 * Writes a looping GIF. All frames share one palette of 255 colours, because the JDK would
 * otherwise compute one per frame, which takes ten times as long as drawing it.
 */
final class GifWriter {
  private static final String FORMAT = "javax_imageio_gif_image_1.0";
  private static final int MAX_COLOURS = 255;

  /**
   * The significant bits of each channel. Similar colours are merged, because antialiased text has
   * many greys.
   */
  private static final int COLOUR_MASK = 0xf8f8f8;

  /** The palette comes from this many frames, spread over the animation. */
  private static final int PALETTE_SAMPLES = 12;

  private final IndexColorModel palette;

  /** Caches the nearest palette index of each colour. */
  private final Map<Integer, Byte> paletteIndexByColour = new HashMap<>();

  /** The pixels that the last frame left on the screen. */
  private byte[] previous = {};

  /** A frame, which is painted only when it is needed, and the time for which it is shown. */
  record Frame(Supplier<Drawing> drawing, int millis) {
    BufferedImage paint() {
      return ImagePainter.paint(drawing.get());
    }
  }

  /** Writes an animation, reports the progress to {@code percent}, and leaves the stream open. */
  static void write(List<Frame> frames, OutputStream out, IntConsumer percent) throws IOException {
    GifWriter gif = new GifWriter(frames);
    ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    try (ImageOutputStream stream = new MemoryCacheImageOutputStream(out)) {
      writer.setOutput(stream);
      writer.prepareWriteSequence(null);
      for (int i = 0; i < frames.size(); i++) {
        write(gif.changedPixels(frames.get(i).paint()), frames.get(i).millis(), writer);
        percent.accept(100 * (i + 1) / frames.size());
      }
      writer.endWriteSequence();
    }
  }

  private GifWriter(List<Frame> frames) {
    int[] rgb = mostFrequentColours(frames);
    // One more colour is transparent.
    int[] all = Arrays.copyOf(rgb, rgb.length + 1);
    palette = new IndexColorModel(8, all.length, all, 0, false, rgb.length, DataBuffer.TYPE_BYTE);
  }

  /**
   * The most frequent colours in some frames, including the last. Similar colours are represented
   * by the first one seen.
   */
  private static int[] mostFrequentColours(List<Frame> frames) {
    Map<Integer, ColourCount> counts = new LinkedHashMap<>();
    for (int i = frames.size() - 1; i >= 0; i -= 1 + frames.size() / PALETTE_SAMPLES) {
      for (int rgb : pixels(frames.get(i).paint())) {
        counts.computeIfAbsent(rgb & COLOUR_MASK, _ -> new ColourCount(rgb)).pixels++;
      }
    }
    Comparator<ColourCount> commonFirst = Comparator.comparingInt(count -> -count.pixels);
    return counts.values().stream()
        .sorted(commonFirst)
        .limit(MAX_COLOURS)
        .mapToInt(count -> count.rgb)
        .toArray();
  }

  private static final class ColourCount {
    final int rgb;
    int pixels;

    ColourCount(int rgb) {
      this.rgb = rgb;
    }
  }

  private static int[] pixels(BufferedImage image) {
    return ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
  }

  private BufferedImage toIndexedImage(BufferedImage image) {
    int type = BufferedImage.TYPE_BYTE_INDEXED;
    BufferedImage painted = new BufferedImage(image.getWidth(), image.getHeight(), type, palette);
    int[] from = pixels(image);
    byte[] to = ((DataBufferByte) painted.getRaster().getDataBuffer()).getData();
    for (int i = 0; i < to.length; i++) {
      // Most pixels equal the previous one.
      to[i] = i > 0 && from[i] == from[i - 1] ? to[i - 1] : nearestPaletteIndex(from[i]);
    }
    return painted;
  }

  private byte nearestPaletteIndex(int rgb) {
    return paletteIndexByColour.computeIfAbsent(
        rgb, _ -> ((byte[]) palette.getDataElements(0xff000000 | rgb, null))[0]);
  }

  /** The next frame, in which the pixels that stay the same are transparent, to save space. */
  private BufferedImage changedPixels(BufferedImage picture) {
    BufferedImage image = toIndexedImage(picture);
    byte[] pixels = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
    byte[] fullFrame = pixels.clone();
    for (int i = 0; i < previous.length; i++) {
      if (pixels[i] == previous[i]) {
        pixels[i] = (byte) palette.getTransparentPixel();
      }
    }
    previous = fullFrame;
    return image;
  }

  private static void write(BufferedImage image, int millis, ImageWriter writer)
      throws IOException {
    IIOMetadata metadata = writer.getDefaultImageMetadata(new ImageTypeSpecifier(image), null);
    IIOMetadataNode root = (IIOMetadataNode) metadata.getAsTree(FORMAT);
    IIOMetadataNode control =
        (IIOMetadataNode) root.getElementsByTagName("GraphicControlExtension").item(0);
    control.setAttribute("delayTime", String.valueOf(millis / 10));
    control.setAttribute("disposalMethod", "doNotDispose");
    // Interlacing would break up the runs of transparent pixels.
    ((IIOMetadataNode) root.getElementsByTagName("ImageDescriptor").item(0))
        .setAttribute("interlaceFlag", "FALSE");
    // Netscape's extension, which all viewers support. A loop count of zero means forever.
    IIOMetadataNode loop = new IIOMetadataNode("ApplicationExtension");
    loop.setAttribute("applicationID", "NETSCAPE");
    loop.setAttribute("authenticationCode", "2.0");
    loop.setUserObject(new byte[] {1, 0, 0});
    IIOMetadataNode extensions = new IIOMetadataNode("ApplicationExtensions");
    extensions.appendChild(loop);
    root.appendChild(extensions);
    metadata.setFromTree(FORMAT, root);
    writer.writeToSequence(new IIOImage(image, null, metadata), null);
  }
}
