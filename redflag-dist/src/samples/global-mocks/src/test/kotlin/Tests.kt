package shop

import io.mockk.every
import io.mockk.mockkObject
import org.junit.jupiter.api.Test
import org.junit.runner.RunWith
import org.junit.runners.JUnit4
import org.powermock.api.mockito.PowerMockito
import org.powermock.core.classloader.annotations.PrepareForTest
import org.powermock.modules.junit4.PowerMockRunner
import org.powermock.modules.junit4.PowerMockRunnerDelegate

fun withoutMail(action: () -> Unit) =
  mockkObject(Mailer) {
    every { Mailer.send() } returns Unit
    action()
  }

class MockkTest {
  @Test fun sends() = withoutMail { Mailer.send() }
}

@RunWith(PowerMockRunner::class)
@PowerMockRunnerDelegate(JUnit4::class)
@PrepareForTest(Mailer::class)
class PowerMockTest {
  @org.junit.Test
  fun sends() {
    PowerMockito.mockStatic(Mailer::class.java)
    Mailer.sendAll()
  }
}

class SettersTest {
  @Test
  fun configuresAndShows() {
    Prices.rate = 2
    Prices.round()
    Dates.zone = "CET"
    Dates.switchTo("UTC")
    Prices.show(1)
  }
}
