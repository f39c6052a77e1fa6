package dev.redflag.runtime.jdk.sync;

import dev.redflag.runtime.jdk.net.SocketEdges;
import dev.redflag.runtime.thread.CallFrame;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/** The steps of the rules for sockets; see {@link SocketEdges}. */
@NullMarked
final class SocketSteps {
  private SocketSteps() {}

  /** The receiver is about to connect to an address. */
  record Connect(Path address) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      if (f.self != null) {
        SocketEdges.connect(t, f.self, address.resolve(f));
      }
    }
  }

  /** Something happens to the socket at the end of a path. */
  record On(Path path, Verb event) implements Step {
    @Override
    public void run(ThreadState t, CallFrame f) {
      Object socket = path.resolve(f);
      if (socket == null) {
        return;
      }
      switch (event) {
        case CONNECTED -> SocketEdges.finishConnect(socket);
        case ACCEPTED -> SocketEdges.accept(t, socket);
        case SEND, SEND_END -> SocketEdges.send(t, socket, event == Verb.SEND_END);
        case DISCONNECT -> SocketEdges.close(t, socket);
        case RECEIVE, RECEIVE_END -> SocketEdges.receive(t, socket, event == Verb.RECEIVE_END);
        default -> throw new IllegalStateException(event.name());
      }
    }
  }
}
