package paxoslab.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HttpTest {
  private static final int MAX_BODY_BYTES = 5;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private Http.Request read(String text) throws IOException {
    return Http.read(
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), out, MAX_BODY_BYTES);
  }

  @Test
  void bodyIsReadUpToItsContentLength() throws IOException {
    Http.Request request =
        read("PUT /k HTTP/1.1\r\nHost: localhost:1\r\ncontent-length: 2\r\n\r\nabc");

    assertThat(request.method()).isEqualTo("PUT");
    assertThat(request.target()).isEqualTo("/k");
    assertThat(request.host()).isEqualTo("localhost:1");
    assertThat(request.body())
        .hasValueSatisfying(body -> assertThat(body).asString().isEqualTo("ab"));
  }

  @Test
  void chunkedBodyIsReadAfter100Continue() throws IOException {
    Http.Request request =
        read(
            "POST /k HTTP/1.1\r\nTransfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n"
                + "2\r\nab\r\n3;x=y\r\ncde\r\n0\r\n\r\n");

    assertThat(request.body())
        .hasValueSatisfying(body -> assertThat(body).asString().isEqualTo("abcde"));
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
  }

  @Test
  void aLongBodyIsReadToItsEndButNotKept() throws IOException {
    assertThat(read("PUT /k HTTP/1.1\r\nContent-Length: 6\r\n\r\nabcdef").body()).isEmpty();
    assertThat(
            read("PUT /k HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nabcd\r\n4\r\nabcd\r\n0\r\n\r\n")
                .body())
        .isEmpty();
  }

  @Test
  void malformedRequestIsRejectedWithAReason() {
    assertThatExceptionOfType(ProtocolException.class)
        .isThrownBy(() -> read("hello\r\n\r\n"))
        .withMessage("this server speaks HTTP/1.1 only");
    assertThatExceptionOfType(ProtocolException.class)
        .isThrownBy(() -> read("PUT /k HTTP/1.1\r\nContent-Length: many\r\n\r\n"))
        .withMessage("this is no length: many");
    assertThatExceptionOfType(ProtocolException.class)
        .isThrownBy(() -> read("PUT /k HTTP/1.1\r\nContent-Length: 18446744073709551615\r\n\r\n"))
        .withMessage("this is no length: 18446744073709551615");
  }
}
