import type { Clock } from '../../runtime/clock.ts'

/** The concurrency limit. PVE has three API workers per node, and users need some of the connections to an endpoint. */
const atOnce = 4
/** How often the list of due readings is recomputed: a response may have made something more important due. */
const recheckMs = 1000

type Deps<Item> = {
  clock: Clock
  signal: AbortSignal
  /** Everything that is due now, by the node that has to respond, the most important first. */
  due: () => Map<string, Item[]>
  read: (item: Item) => Promise<void>
  mayGoOn: () => boolean
}

/**
 * Reads everything that is due as fast as PVE answers: a few nodes at a time, each with a single call, so that a node
 * that hangs is asked once and delays only itself.
 */
export async function readDueConcurrently<Item>({ clock, signal, due, read, mayGoOn }: Deps<Item>): Promise<void> {
  const pending = new Map<string, Promise<void>>()
  const isAllowed = () => !signal.aborted && mayGoOn()
  while (isAllowed()) {
    const queues = due()
    if (queues.size + pending.size === 0) return
    let isCurrent = true
    const later = clock.sleep(recheckMs, signal).then(() => void (isCurrent = false))
    while (isCurrent && isAllowed() && queues.size + pending.size > 0) {
      for (const [node, [next, ...rest]] of queues) {
        if (pending.size >= atOnce) break
        if (pending.has(node) || next === undefined) continue
        // Move this node to the back of the queue.
        queues.delete(node)
        if (rest.length > 0) queues.set(node, rest)
        pending.set(
          node,
          read(next).finally(() => void pending.delete(node)),
        )
      }
      await Promise.race([...pending.values(), later])
    }
  }
}
