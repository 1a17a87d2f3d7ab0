import * as z from 'zod'
import { flag, optionalKey, numeric, text } from '../reply-schemas.ts'

/** A small part of `ceph status`. Its shape is Ceph's own and changes with its releases. */
export const CephStatus = z.object({
  health: z.object({
    status: text,
    checks: optionalKey(
      z.record(
        z.string(),
        z.object({ severity: text, summary: optionalKey(z.object({ message: text })), muted: optionalKey(flag) }),
      ),
    ),
  }),
  /** Without an active manager, `pgmap` is out of date, and calls about OSDs time out. */
  mgrmap: optionalKey(z.object({ available: optionalKey(flag) })),
  quorum_names: optionalKey(z.array(text)),
  osdmap: optionalKey(
    z.object({ num_osds: optionalKey(numeric), num_up_osds: optionalKey(numeric), num_in_osds: optionalKey(numeric) }),
  ),
  pgmap: optionalKey(
    z.object({
      num_pgs: optionalKey(numeric),
      /** A state is a list such as `active+undersized+degraded`. */
      pgs_by_state: optionalKey(z.array(z.object({ state_name: text, count: numeric }))),
    }),
  ),
})

const Bucket = z.object({
  id: optionalKey(numeric),
  type: optionalKey(text),
  host: optionalKey(text),
  status: optionalKey(text),
  in: optionalKey(flag),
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
  .object({ root: Bucket, flags: optionalKey(text) })
  .transform(({ root, flags }) => ({ osds: osdsIn(root), flags: flags?.split(',') ?? [] }))

/** The blocks of a decompiled CRUSH map, such as `host pve1 { … }` and `rule replicated_rule { … }`. */
const blocksIn = (map: string) =>
  [...map.matchAll(/^(\S+) (\S+) \{$([^}]*)/gm)].map(([, kind, name = '', body = '']) => ({ kind, name, body }))

/** PVE sends the CRUSH map as text. `failureDomain` is the smallest type of bucket that a rule chooses by. */
export const CephCrushMap = z.string().transform((map) => {
  const blocks = blocksIn(map)
  return {
    osds: blocks.flatMap(({ kind, name, body }) =>
      [...body.matchAll(/^\s*item osd\.(\d+)/gm)].map(([, id]) => ({
        id: Number(id),
        host: kind === 'host' ? name : null,
      })),
    ),
    rules: blocks
      .filter(({ kind }) => kind === 'rule')
      .map(({ name, body }) => {
        const choices = [...body.matchAll(/^\s*step choose\w* (?:\w+ )?(-?\d+) type (\S+)/gm)]
        // Choosing a single OSD in each bucket of the step before keeps that step's failure domain.
        const spreading = choices.findLast(([, count], index) => index === 0 || count !== '1')
        return { name, failureDomain: spreading?.[2] ?? null }
      }),
  }
})

export const CephPool = z.object({ pool_name: text, crush_rule_name: optionalKey(text) })

/** `state` is Ceph's, such as `up:active` or `up:standby`, or else `stopped`. */
export const CephMetadataServer = z.object({ name: text, host: optionalKey(text), state: optionalKey(text) })
