import type * as z from 'zod'
import { accessCalls } from './calls/access.ts'
import { cephCalls } from './calls/ceph.ts'
import { clusterCalls } from './calls/cluster.ts'
import type { ArgsOf, CallDefinition } from './calls/define.ts'
import { guestCalls } from './calls/guest.ts'
import { nodeCalls } from './calls/node.ts'
import { storageCalls } from './calls/storage.ts'

/** Every call that the client can make by name. A test compares the table with PVE's own API description. */
export const pveCalls = { ...accessCalls, ...cephCalls, ...clusterCalls, ...nodeCalls, ...guestCalls, ...storageCalls }

export type CallName = keyof typeof pveCalls
export type CallArgs<N extends CallName> = ArgsOf<(typeof pveCalls)[N]>
export type CallReply<N extends CallName> = z.output<(typeof pveCalls)[N]['reply']>

/** The call table, typed so that a generic call name still determines the reply type. */
export const callDefinitions: { readonly [N in CallName]: CallDefinition & { reply: z.ZodType<CallReply<N>> } } =
  pveCalls
