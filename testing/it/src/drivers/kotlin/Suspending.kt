import kotlinx.coroutines.*
import org.junit.jupiter.api.Test

/** Only the last test swaps a fake into shared state, and back. */
class SuspendingTest {
    @Test
    fun switchesContext() = runBlocking {
        val hall = withContext(Dispatchers.IO) { Hall() }
        repeat(2) { withContext(Dispatchers.Default) { hall.sell() } }
    }

    @Test
    fun awaitsResults() = runBlocking<Unit> { sellTwice(Hall()) }

    private suspend fun sellTwice(hall: Hall) {
        coroutineScope { launch(Dispatchers.Default) { hall.sell() } }
        coroutineScope { async(Dispatchers.IO) { hall.sell() }.await() }
        withTimeout(600_000) { hall.sell() }
    }

    @Test
    fun swapsInsideABlock() = runBlocking {
        withContext(Dispatchers.Default) {
            val saved = Hall.bell
            Hall.bell = Runnable {}
            Hall.bell = saved
        }
    }
}
