package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** That the option {@code since} calls nothing older in Kotlin, whose base it cannot compile. */
@Tag("full")
class DeepSinceKotlinIT {
  private static final String FILE = "src/main/kotlin/Shop.kt";
  private static final String SHOP =
      """
      package shop

      import java.util.concurrent.ConcurrentHashMap

      object Shop {
        val prices: MutableMap<String, Int> = ConcurrentHashMap()
        @Volatile
        var isOpen = false
        private var refunds = 0
        private var old = 0

        fun price(item: String): Int {
          prices[item] = item.length
          return item.length
        }

        fun open() {
          isOpen = true
        }

        @Synchronized
        internal fun refund() {
          refunds++
        }

        fun touch() {
          old++
        }

        fun serve(): Int {
          return counted { 1 }
        }
      }

      var served = 0

      inline fun counted(work: () -> Int): Int {
        val result = work()
        return result
      }
      """;

  @Test
  void everyResultOfAChangedFileIsNew() throws IOException {
    Sample shop = Maven.withPlugin(Sample.copy("kotest", "stack"));
    Distribution.delete(shop.file("src"));
    shop.write(FILE, SHOP);
    shop.write(
        "src/test/kotlin/ShopTest.kt",
        """
        package shop
        import org.junit.jupiter.api.Test
        class ShopTest {
          @Test fun prices() { Shop.price("tea") }
          @Test fun opens() { Shop.open() }
          @Test fun refunds() { Shop.refund() }
          @Test fun serves() { Shop.serve() }
          @Test fun touches() { Shop.touch() }
        }
        """);
    String commit =
        "git init -q -b main && git add . && git -c user.name=a -c user.email=a@example.invalid -c commit.gpgSign=false commit -q -m first";
    Execution.of(shop.directory(), Maven.ENVIRONMENT, List.of("sh", "-c", commit)).passed();
    shop.write(
        FILE,
        SHOP.replace("= ConcurrentHashMap()", "= HashMap()")
            .replace("  @Volatile\n", "")
            .replace("  @Synchronized\n", "")
            .replace("  return result", "  served++\n  return result"));

    assertThat(Maven.run(shop, "verify", "redflag:deep", "-Dredflag.since=main").failed())
        .contains(
            "The base cannot be compiled, because Shop.kt is not a Java file.",
            "Proved race: shop.Shop.prices",
            "-Dredflag.repeat=shop.ShopTest/prices -Dredflag.twins -Dtest=ShopTest",
            "Proved race: shop.Shop.old",
            "Proved race: shop.Shop.refunds",
            "Proved race: shop.ShopKt.served")
        .doesNotContain("older");
  }
}
