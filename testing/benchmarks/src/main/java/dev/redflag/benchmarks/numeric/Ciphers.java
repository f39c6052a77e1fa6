package dev.redflag.benchmarks.numeric;

import dev.redflag.benchmarks.Size;
import dev.redflag.benchmarks.SplitWork;
import java.util.Arrays;
import java.util.Random;
import org.bouncycastle.crypto.StreamCipher;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.engines.ChaChaEngine;
import org.bouncycastle.crypto.modes.SICBlockCipher;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import org.jspecify.annotations.NullMarked;

/** Bouncy Castle: encrypts and decrypts with AES and ChaCha20. */
@NullMarked
public final class Ciphers extends SplitWork {
  @Override
  protected int jobs(Size size) {
    return size.pick(4, 32);
  }

  @Override
  protected boolean runJob(int job, Size size) {
    byte[] text = new byte[256 * 1_024];
    new Random(job).nextBytes(text);
    byte[] encrypted = crypt(crypt(text, aes(), 16, true), new ChaChaEngine(), 8, true);
    byte[] decrypted = crypt(crypt(encrypted, new ChaChaEngine(), 8, false), aes(), 16, false);
    return !Arrays.equals(encrypted, text) && Arrays.equals(decrypted, text);
  }

  private static StreamCipher aes() {
    return SICBlockCipher.newInstance(AESEngine.newInstance());
  }

  private static byte[] crypt(byte[] input, StreamCipher cipher, int ivBytes, boolean encrypt) {
    byte[] output = new byte[input.length];
    cipher.init(encrypt, new ParametersWithIV(new KeyParameter(new byte[32]), new byte[ivBytes]));
    cipher.processBytes(input, 0, input.length, output, 0);
    return output;
  }
}
