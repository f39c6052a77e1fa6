package dev.redflag.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Digest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DigestMarkdownTest {
  @Test
  void theTextOfUsersStaysText() {
    Digest.Entry entry =
        new Digest.Entry(
            "id",
            "Proved race",
            "Cart.`a`",
            "Cart.<init>(Cart.java:3)",
            List.of(
                "It failed: <img src=x> [see](https://example.invalid) @team #1 **now**.",
                "Fix: lock it."),
            "mvn verify");

    assertThat(
            DigestMarkdown.of(
                "This run fails, because a data race was found.",
                new Digest(
                    List.of(entry),
                    List.of(),
                    List.of("One test."),
                    List.of("A#b_c."),
                    Map.of(),
                    Map.of())))
        .isEqualTo(
            """
            ## Redflag

            This run fails, because a data race was found.

            Found, with the strongest evidence first:

            ### 1. Proved race: `` Cart.`a` ``

            At `Cart.<init>(Cart.java:3)`

            It failed: `<img` `src=x>` `[see](https://example.invalid)` `@team` `#1` `**now**`. Fix: lock it.

            Repeat: `mvn verify`

            ### Checked

            - One test.

            ### Not checked

            - `A#b_c`.
            """);
  }
}
