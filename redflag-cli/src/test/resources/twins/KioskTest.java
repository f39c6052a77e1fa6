import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The second set-up seems to succeed, but both twins reach the first one's server. */
class KioskTest {
  static int port;
  Kiosk kiosk;

  boolean usesChannel() {
    return false;
  }

  @BeforeEach
  void listen() throws IOException {
    kiosk = new Kiosk(new Kiosk.Reply(), usesChannel());
    kiosk.listen(port);
    port = Math.max(port, kiosk.port());
  }

  @AfterEach
  void close() throws IOException {
    kiosk.close();
    port = 0;
  }

  @Test
  void echoes() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(7);
      assertEquals(7, socket.getInputStream().read());
    }
  }
}

class ChannelKioskTest extends KioskTest {
  @Override
  boolean usesChannel() {
    return true;
  }
}
