import io.netty.bootstrap.*;
import io.netty.buffer.*;
import io.netty.channel.*;
import io.netty.channel.epoll.*;
import io.netty.channel.nio.*;
import io.netty.channel.socket.nio.*;
import java.net.*;
import java.util.concurrent.*;

/**
 * Correct: a Netty server notes a request and replies; the test looks at the note after the reply.
 * "nio" is the control.
 */
public class EpollReply {
  static int lastRequest;

  public static void main(String[] args) throws Exception {
    boolean nio = args.length > 0 && args[0].equals("nio");
    EventLoopGroup loops = nio ? new NioEventLoopGroup(1) : new EpollEventLoopGroup(1);
    Channel server =
        new ServerBootstrap()
            .group(loops)
            .channel(nio ? NioServerSocketChannel.class : EpollServerSocketChannel.class)
            .childHandler(
                new SimpleChannelInboundHandler<ByteBuf>() {
                  @Override
                  protected void channelRead0(ChannelHandlerContext ctx, ByteBuf in) {
                    lastRequest = in.readByte();
                    ctx.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {1}));
                  }
                })
            .bind(InetAddress.getLoopbackAddress(), 0)
            .sync()
            .channel();
    int seen;
    try (Socket client =
        new Socket(
            InetAddress.getLoopbackAddress(),
            ((InetSocketAddress) server.localAddress()).getPort())) {
      client.getOutputStream().write(42);
      client.getInputStream().read();
      seen = lastRequest;
    }
    loops.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    if (seen != 42) {
      System.out.println("HARM: saw " + seen);
      System.exit(1);
    }
  }
}
