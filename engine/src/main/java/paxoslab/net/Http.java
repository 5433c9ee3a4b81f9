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
  private static final int MAX_LINE_BYTES = 16 << 10;
  private static final int MAX_HEADERS = 200;

  private Http() {}

  /**
   * An HTTP request.
   *
   * @param target the path as it was sent, one character for each byte
   * @param host the Host header
   * @param body absent if it exceeds the size limit
   */
  record Request(String method, String target, String host, Optional<byte[]> body) {
    boolean isBodyTooLarge() {
      return body.isEmpty();
    }
  }

  /** A plain-text response. */
  record Response(int status, String text) {}

  /**
   * Reads a request to its end, because a client that is still sending would miss the response.
   *
   * @throws ProtocolException if this isn't HTTP; the message is for the client
   */
  static Request read(InputStream in, OutputStream out, int maxBodyBytes) throws IOException {
    String[] requestLine = readLine(in).split(" ");
    if (requestLine.length != 3 || !requestLine[2].startsWith("HTTP/1.")) {
      throw new ProtocolException("this server speaks HTTP/1.1 only");
    }
    Map<String, String> headers = readHeaders(in);
    if (headers.getOrDefault("expect", "").equalsIgnoreCase("100-continue")) {
      out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      out.flush();
    }
    Optional<byte[]> body = readBody(in, headers, maxBodyBytes);
    return new Request(requestLine[0], requestLine[1], headers.getOrDefault("host", ""), body);
  }

  /** Reads the headers, and returns them by lower-case name. */
  private static Map<String, String> readHeaders(InputStream in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
      int colon = line.indexOf(':');
      if (colon < 0 || headers.size() == MAX_HEADERS) {
        throw new ProtocolException("this is no header of HTTP: " + line);
      }
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    return headers;
  }

  /** Reads the body to its end; empty if it exceeds the limit. */
  private static Optional<byte[]> readBody(
      InputStream in, Map<String, String> headers, int maxBodyBytes) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    if (headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked")) {
      for (long size = readChunkSize(in); size > 0; size = readChunkSize(in)) {
        copy(in, size, body, maxBodyBytes);
        readLine(in);
      }
      while (!readLine(in).isEmpty()) {
        // Headers may follow the last chunk; none of them matters here.
      }
    } else {
      copy(in, parseLength(headers.getOrDefault("content-length", "0"), 10), body, maxBodyBytes);
    }
    return body.size() > maxBodyBytes ? Optional.empty() : Optional.of(body.toByteArray());
  }

  private static long readChunkSize(InputStream in) throws IOException {
    return parseLength(readLine(in).split(";")[0].strip(), 16);
  }

  private static long parseLength(String text, int radix) throws ProtocolException {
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
  private static void copy(InputStream in, long size, ByteArrayOutputStream body, int maxBodyBytes)
      throws IOException {
    int keptBytes = (int) Math.min(size, maxBodyBytes + 1 - body.size());
    body.write(in.readNBytes(keptBytes));
    in.skipNBytes(size - keptBytes);
  }

  private static String readLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || line.size() == MAX_LINE_BYTES) {
        throw new ProtocolException("a line of the request has no end");
      }
      line.write(c);
    }
    String text = line.toString(StandardCharsets.ISO_8859_1);
    return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
  }

  /** Writes a response; without its body if the client asked only for headers. */
  static void write(OutputStream out, Response response, boolean headersOnly) throws IOException {
    byte[] text = response.text.getBytes(StandardCharsets.UTF_8);
    String headers =
        "HTTP/1.1 %d %s\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
            .formatted(response.status, response.status < 300 ? "OK" : "Refused", text.length);
    out.write(headers.getBytes(StandardCharsets.US_ASCII));
    if (!headersOnly) {
      out.write(text);
    }
    out.flush();
  }
}
