import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'
import type { PveMessage, PveSource, TaskRow } from '@steward/contracts'
import { z } from 'zod'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { InternalRuleInput } from '@steward/diagnostics'
import type { PveMessageStore } from '../../data/store/tables/pve-messages.ts'
import { toPrintableText } from '../../runtime/printable-text.ts'

/** Receives PVE's own notifications and turns them into problems. */
export type PveMessages = {
  /**
   * The cluster's webhook key, in base64 as PVE expects it. It never changes, so that an existing target in PVE keeps
   * working.
   */
  keyOf(cluster: string): Promise<string>
  /** @throws AppError if the key is wrong */
  check(cluster: string, key: unknown): void
  take(cluster: string, body: string): Promise<void>
  /** Drops messages about events that Steward has found itself. */
  settle(): Promise<void>
  /** A cluster's messages as rule input. Returns the same object until something changes. */
  of(cluster: string): InternalRuleInput['pveMessages']
  list(clusters: readonly string[]): PveSource[]
  forget(cluster: string): Promise<void>
}

/** Which kinds of events Steward can detect in a cluster by itself. */
export type MonitoringCoverage = {
  readAt: number | null
  nodes: ReadonlySet<string>
  tasks: Iterable<Pick<TaskRow, 'type' | 'node' | 'startedAt' | 'endedAt'>>
  /** Nodes whose replication is read. */
  replicating: ReadonlySet<string>
}

type Deps = { clock: Clock; store: PveMessageStore; sightOf: (cluster: string) => MonitoringCoverage | null }

/** Within this time Steward has read everything itself, also after a restart. */
const settleSec = 180
const maxMessages = 100

/** The format that the run configures in PVE (packages/runbooks/src/notifications). */
const Sent = z.object({
  title: z.string(),
  message: z.string(),
  severity: z.enum(['info', 'notice', 'warning', 'error', 'unknown']).catch('unknown'),
  timestamp: z.number().nullable().catch(null),
  fields: z.record(z.string(), z.string()).catch({}),
})

function read(body: string): z.infer<typeof Sent> {
  try {
    return Sent.parse(JSON.parse(body))
  } catch {
    throw new AppError('bad-input', 'The notification does not have the format that Steward configured in PVE.', {
      reason: { key: 'request-malformed' },
    })
  }
}

const short = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 12)

export function parsePveMessage(
  { title, message, severity, timestamp, fields }: z.infer<typeof Sent>,
  at: number,
): PveMessage {
  const kind = /^[a-z][a-z-]{0,39}$/.exec(fields['type'] ?? '')?.[0] ?? 'other'
  const node = /^[A-Za-z0-9][A-Za-z0-9-]{0,62}(?=\.|$)/.exec(fields['hostname'] ?? '')?.[0] ?? null
  const job = fields['job-id'] ?? ''
  // A forwarded mail has no job id, so its subject line serves as the topic.
  const matter = job === '' && !hasSeen.has(kind) ? title : job
  return {
    at,
    sentAt: timestamp ?? at,
    severity,
    kind,
    node,
    topic: [node ?? '', kind, ...(matter === '' ? [] : [short(matter)])].join('/'),
    title: toPrintableText(title, 200),
    text: toPrintableText(message, 1000),
    state: hasSeen.has(kind) && severity !== 'info' ? 'new' : 'told',
  }
}

/**
 * By message type: whether Steward can detect the same event itself, in which case its own rules, which users can tune,
 * report it.
 */
const hasSeen = new Map<string, (message: PveMessage, sight: MonitoringCoverage) => boolean>([
  [
    'vzdump',
    ({ node, sentAt }, { tasks }) =>
      [...tasks].some(
        (task) =>
          task.type === 'vzdump' &&
          task.node === node &&
          task.startedAt <= sentAt + 60 &&
          (task.endedAt === null || task.endedAt >= sentAt - 60),
      ),
  ],
  ['replication', ({ node }, { replicating }) => node !== null && replicating.has(node)],
  ['fencing', ({ node }, { nodes }) => node !== null && nodes.has(node)],
])

const isSeen = (message: PveMessage, sight: MonitoringCoverage | null): boolean =>
  sight !== null && (sight.readAt ?? 0) >= message.at && (hasSeen.get(message.kind)?.(message, sight) ?? false)

export async function createPveMessages({ clock, store, sightOf }: Deps): Promise<PveMessages> {
  const keys = await store.keys()
  const held = new Map<string, Map<string, PveMessage>>()
  const inputs = new Map<string, InternalRuleInput['pveMessages']>()
  for (const { cluster, message } of await store.messages()) messagesOf(cluster).set(message.topic, message)

  function messagesOf(cluster: string): Map<string, PveMessage> {
    return held.getOrInsertComputed(cluster, () => new Map<string, PveMessage>())
  }

  async function keep(cluster: string, message: PveMessage) {
    const messages = messagesOf(cluster)
    // Re-insert to move the topic to the end, because the oldest are evicted first.
    messages.delete(message.topic)
    messages.set(message.topic, message)
    inputs.delete(cluster)
    const surplus = [...messages.keys()].slice(0, Math.max(0, messages.size - maxMessages))
    for (const topic of surplus) messages.delete(topic)
    await store.save(cluster, message)
    await store.drop(cluster, surplus)
  }

  return {
    async keyOf(cluster) {
      const known = keys.get(cluster)
      if (known !== undefined) return btoa(known)
      const key = randomBytes(24).toString('base64url')
      keys.set(cluster, key)
      await store.saveKey(cluster, key)
      return btoa(key)
    },
    check(cluster, key) {
      const hash = (text: string) => createHash('sha256').update(text).digest()
      const known = keys.get(cluster)
      // Compare even if there is no key, so that timing reveals nothing.
      const isRight = timingSafeEqual(hash(known ?? ''), hash(typeof key === 'string' ? key : ''))
      if (known === undefined || !isRight)
        throw new AppError('sign-in-refused', 'This is not the key of this cluster’s notifications.')
    },
    async take(cluster, body) {
      const message = parsePveMessage(read(body), unixSeconds(clock))
      const before = messagesOf(cluster).get(message.topic)
      // A problem that is already reported must not disappear and return.
      await keep(
        cluster,
        before?.state === 'told' && before.severity !== 'info' ? { ...message, state: 'told' } : message,
      )
    },
    async settle() {
      const now = unixSeconds(clock)
      for (const [cluster, messages] of held)
        for (const message of [...messages.values()].filter(({ state }) => state === 'new')) {
          const state = isSeen(message, sightOf(cluster)) ? 'seen' : now - message.at > settleSec ? 'told' : 'new'
          if (state !== 'new') await keep(cluster, { ...message, state })
        }
    },
    of(cluster) {
      const known = inputs.get(cluster)
      if (known) return known
      const value = [...messagesOf(cluster).values()].filter(({ state }) => state === 'told')
      const input = { value, readAt: unixSeconds(clock), call: 'sent by PVE' }
      inputs.set(cluster, input)
      return input
    },
    list: (clusters) =>
      clusters.map((cluster) => ({
        cluster,
        isSetUp: keys.has(cluster),
        messages: [...messagesOf(cluster).values()].toReversed().slice(0, 20),
      })),
    async forget(cluster) {
      keys.delete(cluster)
      held.delete(cluster)
      inputs.delete(cluster)
      await store.forget(cluster)
    },
  }
}
