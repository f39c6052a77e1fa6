import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Both ends use epoll. The argument is "tcp", "udp", or "late" for a write after the send. */
public class EpollPair {
  static int request;

  public static void main(String[] args) throws Exception {
    EventLoopGroup servers = new EpollEventLoopGroup(1);
    EventLoopGroup clients = new EpollEventLoopGroup(1);
    CompletableFuture<Integer> seen = new CompletableFuture<>();
    CompletableFuture<Void> warm = new CompletableFuture<>();
    AtomicBoolean written = new AtomicBoolean(); // Opaque accesses create no edge.
    ChannelHandler reader =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object message) {
            if (!warm.complete(null)) {
              while (!written.getOpaque()) {
                Thread.yield();
              }
              seen.complete(request);
            }
          }
        };
    ChannelHandler idle = new ChannelInboundHandlerAdapter();
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    ByteBuf bytes = Unpooled.directBuffer().writeByte(1).retain(2);
    Supplier<Object> message = bytes::duplicate;
    Channel client;
    if (args[0].equals("udp")) {
      Bootstrap udp = new Bootstrap().channel(EpollDatagramChannel.class);
      Channel server = udp.clone(servers).handler(reader).bind(any).sync().channel();
      client = udp.clone(clients).handler(idle).bind(any).sync().channel();
      message =
          () -> new DatagramPacket(bytes.duplicate(), (InetSocketAddress) server.localAddress());
    } else {
      ServerBootstrap server = new ServerBootstrap().channel(EpollServerSocketChannel.class);
      Channel listening = server.group(servers).childHandler(reader).bind(any).sync().channel();
      Bootstrap tcp = new Bootstrap().group(clients).channel(EpollSocketChannel.class);
      client = tcp.handler(idle).connect(listening.localAddress()).sync().channel();
    }
    client.writeAndFlush(message.get()).sync(); // Allocating the first buffers orders the threads.
    warm.get();
    request = 1;
    client.writeAndFlush(message.get());
    if (args[0].equals("late")) {
      request = 2;
    }
    written.setOpaque(true);
    seen.get();
    clients.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    servers.shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
  }
}
