package dev.redflag.cli.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Sharing;
import dev.redflag.cli.twins.SampleShop.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ordinary run lists the classes that twins would check. */
class UntestedClassesIT {
  @TempDir Path directory;

  @Test
  void requestsInTurnAndTimeoutsLeaveAServiceUntested() throws IOException {
    Result result = new SampleShop(directory).jupiter("", "SequentialTest");
    Sharing sharing = result.run().coverage().sharing();

    assertThat(result.status()).as(result.stdout()).isZero();
    assertThat(sharing.untested())
        .extracting(type -> type.name() + type.sharedState())
        .contains("Shop$Orders[placed]", "Shop$Reviews[all]", "Shop$Checkout[lastSeen]")
        .noneMatch(name -> name.startsWith("Shop$Wizard"));
    assertThat(sharing.sharingTests()).isZero();
    assertThat(sharing.twins()).isNull();
    assertThat(result.stderr()).containsOnlyOnce("run them as twins");
  }

  @Test
  void aClassIsSharedHoweverTheSecondThreadReachesIt() throws IOException {
    Sharing sharing = new SampleShop(directory).run("", "", "Shapes").run().coverage().sharing();

    assertThat(sharing.classes())
        .filteredOn(Sharing.ProjectClass::shared)
        .hasSize(7)
        .allMatch(type -> type.name().startsWith("Shapes$Yes"));
  }
}
