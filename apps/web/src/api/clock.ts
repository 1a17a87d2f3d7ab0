import { useSyncExternalStore } from 'react'

// The offset to the server's clock, which is authoritative: a wrong clock in a tablet must not make fresh data look
// old.
let offsetSeconds = 0
let now = Math.floor(Date.now() / 1000)
let timer: ReturnType<typeof setInterval> | undefined
const listeners = new Set<() => void>()

export const serverNow = (): number => Math.floor(Date.now() / 1000 + offsetSeconds)

export function setServerTime(serverSeconds: number): void {
  offsetSeconds = serverSeconds - Date.now() / 1000
  tick()
}

function tick(): void {
  now = serverNow()
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  // Without listeners the timer is stopped, so `now` is stale.
  if (timer === undefined) now = serverNow()
  timer ??= setInterval(tick, 1000)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0) return
    clearInterval(timer)
    timer = undefined
  }
}

/** The server's time in Unix seconds. Re-renders every second, so use it only in small components. */
export const useNow = (): number => useSyncExternalStore(subscribe, () => now)

/** Watches a condition that depends on the time. Renders again only when its result changes. */
export const useTimeDerivedValue = <Value extends boolean | number>(holds: (now: number) => Value): Value =>
  useSyncExternalStore(subscribe, () => holds(now))
