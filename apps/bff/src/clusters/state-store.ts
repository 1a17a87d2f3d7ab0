import {
  emptyClusterState,
  restoreNodeSample,
  type GuestConfigSummary,
  type ClusterState,
} from '@steward/cluster-state'
import { type GuestRow, type NodeRow, type StorageRow, type TaskRow, upgradeGuestRow } from '@steward/contracts'
import { z } from 'zod'
import { stateSaveMs } from './state-saver.ts'

/** After a longer gap than the last save and a restart take, the cluster may have worked in between. */
const sameOutageSec = stateSaveMs / 1000 + 120

/** When the cluster stopped being readable, and when it was last known to be so (Unix seconds). */
const Unreadable = z.object({ since: z.number(), at: z.number() })

const row = <T extends { id: string }>() =>
  z.custom<T>((value) => typeof value === 'object' && value !== null && 'id' in value && typeof value.id === 'string')
const link = z.string().nullable()
const Packed = z.object({
  format: z.literal(1),
  guests: z.array(row<GuestRow>()),
  nodes: z.array(row<NodeRow>()),
  storages: z.array(row<StorageRow>()),
  tasks: z.array(row<TaskRow>()),
  stoppedByPerson: z.array(z.string()),
  lostWithNode: z.array(z.string()).default([]),
  /** Nodes whose metrics stand still. PVE repeats these, so they would look fresh after a restart. */
  stalled: z.array(z.object({ node: z.string(), uptime: z.number(), movedAt: z.number() })).default([]),
  configs: z.array(z.tuple([z.string(), z.boolean(), z.string().nullable(), z.number()])).default([]),
  webPages: z.array(z.tuple([z.string(), z.object({ written: link, likely: link, usual: link })])).default([]),
  unreadable: Unreadable.nullable().default(null),
})

/**
 * Serialises the cluster state, so that the last known state can be shown after a restart even if PVE does not respond.
 */
export function packClusterState(
  clusterState: ClusterState,
  configs: ReadonlyMap<string, GuestConfigSummary>,
  unreadable: z.infer<typeof Unreadable> | null = null,
): string {
  return JSON.stringify({
    format: 1,
    guests: [...clusterState.guests.values()],
    nodes: [...clusterState.nodes.values()],
    storages: [...clusterState.storages.values()],
    tasks: [...clusterState.tasks.values()],
    stoppedByPerson: [...clusterState.memory.stoppedByPerson],
    lostWithNode: [...clusterState.memory.lostWithNode],
    stalled: [...clusterState.memory.nodes].flatMap(([node, { uptime, movedAt }]) =>
      clusterState.nodes.get(node)?.stalledSince ? [{ node, uptime, movedAt }] : [],
    ),
    configs: [...configs].map(([id, { startsAtBoot, addresses, readAt }]) => [
      id,
      startsAtBoot,
      addresses[0]?.text ?? null,
      readAt,
    ]),
    webPages: [...configs].flatMap(([id, { webPage }]) => (webPage ? [[id, webPage]] : [])),
    unreadable,
  })
}

/**
 * Parses a stored cluster state; null if its format is unknown, in which case Steward starts without one. Timestamps
 * are clamped to `now` (Unix seconds).
 */
export function unpackClusterState(stored: { at: number; text: string }, now = Infinity) {
  const parsed = Packed.safeParse(JSON.parse(stored.text))
  if (!parsed.success) return null
  const byId = <T extends { id: string }>(rows: readonly T[]) => new Map(rows.map((item) => [item.id, item]))
  const { guests, nodes, storages, tasks, stoppedByPerson, lostWithNode, stalled, configs, unreadable } = parsed.data
  const webPages = new Map(parsed.data.webPages)
  const clusterState: ClusterState = {
    ...emptyClusterState,
    guests: byId(guests.map(upgradeGuestRow)),
    // Earlier releases did not store these fields.
    nodes: byId(
      nodes.map((node) => ({ ...node, downSince: node.downSince ?? null, shutdownAt: node.shutdownAt ?? null })),
    ),
    storages: byId(
      storages.map((storage) => ({ ...storage, free: storage.free ?? null, fault: storage.fault ?? null })),
    ),
    tasks: byId(tasks),
    memory: {
      ...emptyClusterState.memory,
      nodes: new Map(
        stalled.map(({ node, uptime, movedAt }) => [node, restoreNodeSample(uptime, Math.min(movedAt, now))]),
      ),
      stoppedByPerson: new Set(stoppedByPerson),
      lostWithNode: new Set(lostWithNode),
    },
  }
  return {
    clusterState,
    readAt: Math.min(stored.at, now),
    unreadableSince: unreadable && now - unreadable.at <= sameOutageSec ? Math.min(unreadable.since, now) : null,
    gathered: {
      reportedAddresses: new Map(
        [...clusterState.guests.values()].flatMap(({ id, addresses }) => {
          const reported = addresses.filter(({ toldAt }) => toldAt !== null)
          return reported.length === 0 ? [] : [[id, reported] as const]
        }),
      ),
      guestConfigs: new Map(
        configs.map(([id, startsAtBoot, address, readAt]) => [
          id,
          {
            startsAtBoot,
            addresses:
              clusterState.guests.get(id)?.addresses.filter(({ toldAt }) => toldAt === null) ??
              (address === null ? [] : [{ text: address, toldAt: null }]),
            webPage: webPages.get(id),
            runsSteward: clusterState.guests.get(id)?.runsSteward ?? false,
            readAt: readAt > now ? 0 : readAt,
          },
        ]),
      ),
    },
  }
}
