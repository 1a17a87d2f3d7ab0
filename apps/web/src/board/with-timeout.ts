/** A silently dropped connection would otherwise hang for a quarter of an hour. */
const timeoutMs = 10_000

const pending = new Set<() => void>()

export function abortPendingRequests(): void {
  for (const abort of pending) abort()
}

/** Gives up on a request after a while. It rejects by itself, because Safari 12.0 cannot abort a fetch. */
export function withTimeout<T>(send: (signal: AbortSignal) => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const controller = new AbortController()
    const abort = () => {
      cleanUp()
      controller.abort()
      reject(new Error('The request was aborted'))
    }
    const timer = setTimeout(abort, timeoutMs)
    const cleanUp = () => {
      clearTimeout(timer)
      pending.delete(abort)
    }
    pending.add(abort)
    void send(controller.signal).then(resolve, reject).then(cleanUp)
  })
}
