import java.util.concurrent.atomic.AtomicInteger

class Hall {
    private val sold = AtomicInteger()

    suspend fun sell() {
        kotlinx.coroutines.yield()
        sold.incrementAndGet()
    }

    companion object {
        @JvmField @Volatile var bell: Runnable? = null
    }
}
