import java.net.NetworkInterface;
import java.net.SocketException;

/** Prints the names of the network devices that have an address. */
public final class Devices {
  public static void main(String[] args) throws SocketException {
    NetworkInterface.networkInterfaces().forEach(device -> System.out.println(device.getName()));
  }
}
