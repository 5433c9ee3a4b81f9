package paxoslab.net;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Implements as much of HTTP/1.1 as curl and browsers need, with one request per connection. The
 * JDK's server is unsuitable because it answers some requests itself, such as {@code /%zz} with the
 * name of an exception.
 */
final class Http {
  private static final int LONGEST_LINE = 16 << 10;
  private static final int MAX_HEADERS = 200;

  private Http() {}

  /**
   * An HTTP request.
   *
   * @param target the path as it was sent, one character for each byte
   * @param host the Host header
   * @param body empty if it is too long
   */
  record Request(String method, String target, String host, Optional<byte[]> body) {}

  /** A plain-text response. */
  record Answer(int status, String text) {}

  /**
   * Reads a request to its end, because a client that is still sending would miss the response.
   *
   * @param mostBytes the longest body
   * @throws ProtocolException if this isn't HTTP; the message is for the client
   */
  static Request read(InputStream in, OutputStream out, int mostBytes) throws IOException {
    String[] first = line(in).split(" ");
    if (first.length != 3 || !first[2].startsWith("HTTP/1.")) {
      throw new ProtocolException("this server speaks HTTP/1.1 only");
    }
    Map<String, String> headers = new HashMap<>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      int colon = line.indexOf(':');
      if (colon < 0 || headers.size() == MAX_HEADERS) {
        throw new ProtocolException("this is no header of HTTP: " + line);
      }
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    if (headers.getOrDefault("expect", "").equalsIgnoreCase("100-continue")) {
      out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      out.flush();
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    if (headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
      for (long size = chunk(in); size > 0; size = chunk(in)) {
        copy(in, size, body, mostBytes);
        line(in);
      }
      while (!line(in).isEmpty()) {
        // Headers may follow the last chunk; none of them matters here.
      }
    } else {
      copy(in, number(headers.getOrDefault("content-length", "0"), 10), body, mostBytes);
    }
    Optional<byte[]> whole =
        body.size() > mostBytes ? Optional.empty() : Optional.of(body.toByteArray());
    return new Request(first[0], first[1], headers.getOrDefault("host", ""), whole);
  }

  private static long chunk(InputStream in) throws IOException {
    return number(line(in).split(";")[0].strip(), 16);
  }

  private static long number(String text, int radix) throws ProtocolException {
    try {
      long number = Long.parseLong(text, radix);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported by the exception below.
    }
    throw new ProtocolException("this is no length: " + text);
  }

  /** Copies up to the limit, plus one byte to signal overflow, and skips the rest. */
  private static void copy(InputStream in, long size, ByteArrayOutputStream to, int most)
      throws IOException {
    int taken = (int) Math.min(size, most + 1 - to.size());
    to.write(in.readNBytes(taken));
    in.skipNBytes(size - taken);
  }

  private static String line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || line.size() == LONGEST_LINE) {
        throw new ProtocolException("a line of the request has no end");
      }
      line.write(c);
    }
    String text = line.toString(StandardCharsets.ISO_8859_1);
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  /** Writes a response; without its body if the client asked only for headers. */
  static void write(OutputStream out, Answer answer, boolean headersOnly) throws IOException {
    byte[] text = answer.text.getBytes(StandardCharsets.UTF_8);
    String headers =
        "HTTP/1.1 %d %s\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
            .formatted(answer.status, answer.status < 300 ? "OK" : "Refused", text.length);
    out.write(headers.getBytes(StandardCharsets.US_ASCII));
    if (!headersOnly) {
      out.write(text);
    }
    out.flush();
  }
}
