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
import java.util.Map;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Writes a looping GIF. All frames share one palette of 255 colours, because the JDK would
 * otherwise compute one per frame, which takes ten times as long as drawing it.
 */
final class GifWriter implements AutoCloseable {
  private static final String FORMAT = "javax_imageio_gif_image_1.0";
  private static final int MAX_COLOURS = 255;

  /**
   * The significant bits of each channel. Similar colours are merged, because antialiased text has
   * many greys.
   */
  private static final int COLOUR_MASK = 0xf8f8f8;

  private final IndexColorModel palette;

  /** Caches the nearest palette index of each colour. */
  private final Map<Integer, Byte> paletteIndexByColour = new HashMap<>();

  private final ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
  private final ImageOutputStream out;

  /** The pixels that the last call of {@link #addDeltaFrame} left on the screen. */
  private byte[] previous = {};

  /**
   * Starts an animation.
   *
   * @param examples images that contain the colours of all frames
   */
  GifWriter(OutputStream out, BufferedImage... examples) throws IOException {
    this.out = new MemoryCacheImageOutputStream(out);
    writer.setOutput(this.out);
    writer.prepareWriteSequence(null);
    int[] rgb = mostFrequentColours(examples);
    // One more colour is transparent.
    int[] all = Arrays.copyOf(rgb, rgb.length + 1);
    palette = new IndexColorModel(8, all.length, all, 0, false, rgb.length, DataBuffer.TYPE_BYTE);
  }

  /**
   * The most frequent colours in the images. Similar colours are represented by the first one seen.
   */
  private static int[] mostFrequentColours(BufferedImage... images) {
    Map<Integer, ColourCount> counts = new LinkedHashMap<>();
    for (BufferedImage image : images) {
      for (int rgb : pixels(image)) {
        counts.computeIfAbsent(rgb & COLOUR_MASK, any -> new ColourCount(rgb)).pixels++;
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
        rgb, any -> ((byte[]) palette.getDataElements(0xff000000 | rgb, null))[0]);
  }

  /** Adds a frame that is shown for the given time. */
  void addFrame(BufferedImage picture, int millis) throws IOException {
    previous = new byte[0];
    write(toIndexedImage(picture), millis);
  }

  /**
   * Like {@link #addFrame}, but stores only the changed pixels, which is smaller for smooth motion.
   */
  void addDeltaFrame(BufferedImage picture, int millis) throws IOException {
    BufferedImage image = toIndexedImage(picture);
    byte[] pixels = ((DataBufferByte) image.getRaster().getDataBuffer()).getData();
    byte[] fullFrame = pixels.clone();
    for (int i = 0; i < previous.length; i++) {
      if (pixels[i] == previous[i]) {
        pixels[i] = (byte) palette.getTransparentPixel();
      }
    }
    previous = fullFrame;
    write(image, millis);
  }

  private void write(BufferedImage image, int millis) throws IOException {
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

  /** Ends the animation, and leaves the stream open. */
  @Override
  public void close() throws IOException {
    writer.endWriteSequence();
    writer.dispose();
    out.close();
  }
}
