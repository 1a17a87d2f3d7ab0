import { useSyncExternalStore } from 'react'

// The server's clock counts: a wrong clock in a tablet must not make fresh facts look old.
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
  // Without listeners the time has stood still.
  if (timer === undefined) now = serverNow()
  timer ??= setInterval(tick, 1000)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0) return
    clearInterval(timer)
    timer = undefined
  }
}

/** The server's time in Unix seconds; renders again each second. For small parts only. */
export const useNow = (): number => useSyncExternalStore(subscribe, () => now)

/** Watches a condition that depends on the time. Renders again only when its result changes. */
export const useAsTimeGoes = <Value extends boolean | number>(holds: (now: number) => Value): Value =>
  useSyncExternalStore(subscribe, () => holds(now))
