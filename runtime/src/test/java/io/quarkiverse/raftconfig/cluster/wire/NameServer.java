package io.quarkiverse.raftconfig.cluster.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;

/** A DNS server on this machine. Every name has the address 127.0.0.1. The first question of one type gets no answer. */
final class NameServer implements AutoCloseable {
    static final short A = 1;
    static final short AAAA = 28;

    private static final int HEADER_BYTES = 12;
    private static final short ANSWER = (short) 0x8180;
    private static final short NAME_OF_THE_QUESTION = (short) 0xC00C;

    private final DatagramSocket socket;
    private short lost;

    /** @param lost the type of the question */
    NameServer(short lost) throws IOException {
        this.lost = lost;
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        new Thread(this::answerAll, "name-server").start();
    }

    String address() {
        return socket.getLocalAddress().getHostAddress() + ":" + socket.getLocalPort();
    }

    private void answerAll() {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        try {
            while (true) {
                packet.setLength(512);
                socket.receive(packet);
                ByteBuffer message = ByteBuffer.wrap(packet.getData());
                short type = skipQuestion(message);
                if (type == lost) {
                    lost = 0;
                } else {
                    answer(message, type);
                    packet.setLength(message.position());
                    socket.send(packet);
                }
            }
        } catch (SocketException e) {
            // The test has closed the socket.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static short skipQuestion(ByteBuffer message) {
        message.position(HEADER_BYTES);
        for (int length = message.get(); length > 0; length = message.get()) {
            message.position(message.position() + length);
        }
        short type = message.getShort();
        message.getShort();
        return type;
    }

    /** RFC 1035, section 4.1. */
    private static void answer(ByteBuffer message, short type) {
        boolean known = type == A;
        message.putShort(2, ANSWER).putShort(6, (short) (known ? 1 : 0)).putShort(8, (short) 0).putShort(10, (short) 0);
        if (known) {
            message.putShort(NAME_OF_THE_QUESTION).putShort(A).putShort((short) 1).putInt(0)
                    .putShort((short) 4).put(new byte[] { 127, 0, 0, 1 });
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
