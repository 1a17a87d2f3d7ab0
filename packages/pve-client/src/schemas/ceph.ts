import * as z from 'zod'
import { flag, maybe, numeric, text } from '../wire.ts'

/** A small part of `ceph status`. Its shape is Ceph's own and changes with its releases. */
export const CephStatus = z.object({
  health: z.object({
    status: text,
    checks: maybe(
      z.record(
        z.string(),
        z.object({ severity: text, summary: maybe(z.object({ message: text })), muted: maybe(flag) }),
      ),
    ),
  }),
  quorum_names: maybe(z.array(text)),
  osdmap: maybe(z.object({ num_osds: maybe(numeric), num_up_osds: maybe(numeric), num_in_osds: maybe(numeric) })),
  pgmap: maybe(
    z.object({
      num_pgs: maybe(numeric),
      /** A state is a list such as `active+undersized+degraded`. */
      pgs_by_state: maybe(z.array(z.object({ state_name: text, count: numeric }))),
    }),
  ),
})

const Bucket = z.object({
  id: maybe(numeric),
  type: maybe(text),
  host: maybe(text),
  status: maybe(text),
  in: maybe(flag),
  get children() {
    return z.array(Bucket).optional()
  },
})
type Bucket = z.output<typeof Bucket>

/** `host` is null for an OSD that is in no host's bucket. */
export type CephOsd = { id: number; host: string | null; isUp: boolean; isIn: boolean }

const osdsIn = ({ id, type, host, status, in: isIn, children = [] }: Bucket): CephOsd[] =>
  type === 'osd' && id !== undefined
    ? [{ id, host: host ?? null, isUp: status === 'up', isIn: isIn === 1 }]
    : children.flatMap(osdsIn)

/** PVE sends the CRUSH tree, which may have racks and rooms above the hosts. Only its OSDs are kept. */
export const CephOsds = z
  .object({ root: Bucket, flags: maybe(text) })
  .transform(({ root, flags }) => ({ osds: osdsIn(root), flags: flags?.split(',') ?? [] }))

export const CephMonitor = z.object({ name: text, host: maybe(text), quorum: maybe(flag), state: maybe(text) })

export const CephSafety = z.object({ safe: flag, status: maybe(text) })

/** `state` is Ceph's, such as `up:active` or `up:standby`, or else `stopped`. */
export const CephMetadataServer = z.object({ name: text, host: maybe(text), state: maybe(text) })
