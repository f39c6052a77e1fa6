package shop

import java.util.concurrent.ConcurrentHashMap
import kotlinx.coroutines.delay
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock

/** Planted: a data race. */
class Quotes {
    private var served = 0

    suspend fun quote(item: String, progress: () -> Unit = {}): Int {
        delay(1)
        count(progress)
        return item.length
    }

    fun count(progress: () -> Unit) {
        progress()
        served++
        progress()
    }
}

/** Planted: check-then-act. */
class Seats {
    private val owners = ConcurrentHashMap<String, String>()

    fun book(seat: String, who: String): Boolean {
        if (owners.containsKey(seat)) return false
        owners[seat] = who
        return true
    }
}

/** Correct. */
class Tickets {
    private val mutex = Mutex()
    private var last = 0

    suspend fun next(): Int = mutex.withLock { ++last }
}
