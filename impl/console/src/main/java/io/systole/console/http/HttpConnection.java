package io.systole.console.http;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.systole.admin.AdminException;
import io.systole.posix.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** One HTTP connection. It serves one request at a time, each on a new thread. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {

  private static final Logger LOG = Logger.getLogger(HttpConnection.class.getName());

  private final Channel channel;
  private final InetAddress from;
  private final Function<IncomingRequest, Response> handler;
  private final Duration patience;

  // Only the thread of the event loop uses these two fields.
  private Future<?> deadline;
  private boolean answering;

  HttpConnection(
      Channel channel,
      InetAddress from,
      Function<IncomingRequest, Response> handler,
      Duration patience) {
    this.channel = channel;
    this.from = from;
    this.handler = handler;
    this.patience = patience;
    this.deadline = closeLater();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (answering) {
      // Pipelined requests would need a queue, and no browser sends them.
      close();
      return;
    }
    answering = true;
    deadline.cancel(false);
    if (request.decoderResult().isFailure()) {
      refuse(HttpResponseStatus.BAD_REQUEST, "The request is malformed or too long.\n");
      return;
    }
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : request.headers()) {
      headers.merge(Ascii.toLowerCase(header.getKey()), header.getValue(), (a, b) -> a + "; " + b);
    }
    IncomingRequest incoming =
        new IncomingRequest(
            request.method().name(),
            request.uri(),
            ImmutableMap.copyOf(headers),
            request.content().toString(StandardCharsets.UTF_8),
            from);
    boolean keep = HttpUtil.isKeepAlive(request);
    // Use a platform thread: the kernel preempts it, so a slow request delays no event stream.
    try {
      Threads.start("request", () -> answer(() -> handler.apply(incoming), keep));
    } catch (Threads.NoThreadException e) {
      refuse(HttpResponseStatus.SERVICE_UNAVAILABLE, "The console has no free thread.\n");
    }
  }

  /** Sends an error response and closes the connection. Runs on the event loop. */
  private void refuse(HttpResponseStatus status, String text) {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    HttpResponse whole =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    Response.text(text).headers().forEach(whole.headers()::set);
    HttpUtil.setContentLength(whole, body.length);
    HttpUtil.setKeepAlive(whole, false);
    deadline = closeLater();
    var _ = channel.writeAndFlush(whole).addListener(_ -> close());
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    deadline.cancel(false);
  }

  /** Pauses reading while the client takes no responses, so that they do not pile up. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    channel.config().setAutoRead(channel.isWritable());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.log(Level.FINE, "a connection has failed", cause);
    close();
  }

  private void answer(Supplier<Response> source, boolean keep) {
    boolean reusable = false;
    try {
      Response response = source.get();
      HttpResponseStatus status = HttpResponseStatus.valueOf(response.status());
      if (response.stream().isPresent()) {
        stream(response, new DefaultHttpResponse(HttpVersion.HTTP_1_1, status));
        return;
      }
      byte[] body = response.body().read();
      HttpResponse whole =
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
      response.headers().forEach(whole.headers()::set);
      HttpUtil.setContentLength(whole, body.length);
      HttpUtil.setKeepAlive(whole, keep);
      if (keep) {
        channel.eventLoop().execute(() -> finish(whole));
        reusable = true;
      } else {
        write(whole);
      }
    } catch (IOException | AdminException | RejectedExecutionException e) {
      // The event loop rejects tasks while the console shuts down.
      LOG.log(Level.FINE, "an answer was not completed", e);
    } finally {
      if (!reusable) {
        close();
      }
    }
  }

  private void finish(HttpResponse whole) {
    deadline = closeLater();
    var _ = channel.writeAndFlush(whole).addListener(_ -> answering = false);
  }

  private void stream(Response response, HttpResponse head) throws IOException, AdminException {
    response.headers().forEach(head.headers()::set);
    HttpUtil.setTransferEncodingChunked(head, true);
    HttpUtil.setKeepAlive(head, false);
    // Run the event source even if the client has gone, so that it releases its resources.
    var _ = channel.writeAndFlush(head);
    response.stream()
        .orElseThrow()
        .run((name, data) -> {
          String event = "event: " + name + "\ndata: " + data.replaceAll("\r\n|\r|\n", "\ndata: ");
          write(
              new DefaultHttpContent(
                  Unpooled.copiedBuffer(event + "\n\n", StandardCharsets.UTF_8)));
        });
    write(LastHttpContent.EMPTY_LAST_CONTENT);
  }

  private void write(Object part) throws IOException {
    if (!channel.isActive()) {
      throw new IOException("the client has gone");
    }
    ChannelFuture written = channel.writeAndFlush(part);
    if (!written.awaitUninterruptibly(patience.toMillis()) || !written.isSuccess()) {
      throw new IOException("the client has gone or is too slow", written.cause());
    }
  }

  private Future<?> closeLater() {
    return channel.eventLoop().schedule(this::close, patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void close() {
    if (channel.isOpen()) {
      var _ = channel.close();
    }
  }
}
