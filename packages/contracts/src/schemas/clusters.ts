import { z } from 'zod'
import { historyKinds } from '../history.ts'
import type {
  BackupsReply,
  BridgeGuests,
  Changes,
  ClusterStatus,
  ClusterLine,
  ClusterSummary,
  CollectionReply,
  GuestRow,
  NodeLoadSeries,
  NodeLoss,
  NodeRow,
  ObjectHistory,
  PermissionCheck,
  SettingsVersions,
  StorageRow,
  TaskRow,
  WorldFile,
} from '../index.ts'
import { versionGroupNames, versionKinds, type VersionList } from '../versions.ts'
import { cluster, guestParams, nodeParams, nothing, reply, type Routes } from './fields.ts'

/** `1`: PVE is asked for the present settings first. */
const fresh = z.literal('1').optional()

/** Live data and history of a cluster. */
export const clusters = {
  readCluster: { params: cluster, response: reply<ClusterStatus>() },
  listGuests: { params: cluster, response: reply<CollectionReply<GuestRow>>() },
  listNodes: { params: cluster, response: reply<CollectionReply<NodeRow>>() },
  listStorages: { params: cluster, response: reply<CollectionReply<StorageRow>>() },
  listTasks: { params: cluster, response: reply<CollectionReply<TaskRow>>() },
  listBackups: {
    params: guestParams,
    response: reply<BackupsReply>(),
  },
  /** Waiting updates, backup jobs, and the storage that fills first. */
  readSummary: {
    params: cluster,
    /** `updatedAt`: when a change last installed packages (Unix seconds). Older lists of updates are read again. */
    query: z.object({ updatedAt: z.coerce.number().int().min(0).optional() }),
    response: reply<ClusterSummary>(),
  },
  /** The state of every cluster in which the user is signed in, and the names of the others. */
  listClusterLines: { response: reply<ClusterLine[]>() },
  readLoad: { params: cluster, response: reply<NodeLoadSeries[]>() },
  /** A copy for the demo; only for users who may see the whole cluster. */
  readWorld: { params: cluster, response: reply<WorldFile>() },
  readHistory: {
    params: cluster.extend({ kind: z.enum(historyKinds) }),
    query: z.object({ id: z.string().min(1).max(200), days: z.coerce.number().int().min(1).max(366) }),
    /** null: Steward has never observed it. */
    response: reply<ObjectHistory | null>(),
  },
  listEvents: {
    params: cluster,
    query: z.object({ days: z.coerce.number().int().min(1).max(31) }),
    response: reply<Changes>(),
  },
  /** The changes of all settings that the user may see, fifty at a time. */
  listVersions: {
    params: cluster,
    query: z.object({
      /** Only those that can cause a problem of `guest/101`, `node/pve1`, `storage/nas` or the `cluster`. */
      about: z
        .string()
        .regex(/^(cluster|(guest|node|storage)\/[^/]{1,200})$/)
        .optional(),
      group: z.enum(versionGroupNames).optional(),
      /** The `id` of the last version of the page before. */
      before: z.coerce.number().int().min(1).optional(),
      fresh,
    }),
    response: reply<VersionList>(),
  },
  /** The settings of an object, and how they have changed. `id`: its name in PVE, such as a VMID, or a path for `acl`. */
  readVersions: {
    params: cluster.extend({ kind: z.enum(versionKinds) }),
    query: z.object({ id: z.string().min(1).max(200), fresh }),
    /** null: Steward has not read any yet. */
    response: reply<SettingsVersions | null>(),
  },
  /** The commands that grant the user a missing permission, without removing any. */
  readGrant: {
    params: cluster,
    query: z.object({
      path: z.string().regex(/^\/[A-Za-z0-9/._-]{0,200}$/),
      privilege: z.string().regex(/^[A-Za-z.]{3,60}$/),
    }),
    response: reply<{ commands: string[] }>(),
  },
  /** A person has confirmed that the call which hung there has ended. */
  askNodeAgain: { params: nodeParams, response: nothing },
  readBridgeGuests: { params: nodeParams, response: reply<BridgeGuests>() },
  readNodeLoss: { params: nodeParams, response: reply<NodeLoss>() },
  checkPermissions: {
    params: cluster,
    query: z.object({ of: z.enum(['reader', 'me']).optional() }),
    response: reply<PermissionCheck>(),
  },
  live: { params: cluster, response: reply<never>() },
} as const satisfies Routes
