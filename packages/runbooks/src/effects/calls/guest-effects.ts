import { isPveTrue } from '@steward/pve-format'
import { takesSpace, type SpaceUse, type StopsGuest } from '../../effect.ts'
import type { Effects } from './entry.ts'

export const ifSet =
  (parameter: string, effects: Effects): Effects =>
  (write) =>
    isPveTrue(write.values[parameter]) ? effects(write) : []

export const stops =
  (after?: StopsGuest['after']): Effects =>
  ({ node, guest }) => [{ kind: 'stops-guest', node, guest, ...(after && { after }) }]

export const starts: Effects = ({ node, guest }) => [
  { kind: 'starts-guest', node, guest, ...(guest && { config: 'present' as const }) },
]
/** `enabled` is an alias of `started`. HA may choose another node, so obstacles on this one only warn. */
export const startsByHa =
  (defaultState?: string): Effects =>
  ({ node, guest, values: { state = defaultState } }) =>
    state === 'started' || state === 'enabled'
      ? [
          {
            kind: 'starts-guest',
            node: guest?.node ?? node,
            guest,
            config: 'present',
            optional: true,
            isHaRequest: true,
          },
        ]
      : []
/** The guest goes on with a configuration that cannot be read now: that of its process, a snapshot or a backup. */
export const resumes: Effects = ({ node, guest }) => [{ kind: 'starts-guest', node, guest }]
export const suspends: Effects = (write) => stops(isPveTrue(write.values['todisk']) ? undefined : 'paused')(write)

export const takesSnapshot: Effects = ({ guest }) => (guest ? [{ kind: 'takes-snapshot', guest }] : [])
export const deletesSnapshot: Effects = ({ guest }) => (guest ? [{ kind: 'deletes-snapshot', guest }] : [])
export const rollsBack: Effects = ({ guest, values: { snapname = '' } }) =>
  guest ? [{ kind: 'rolls-back-snapshot', guest, name: snapname }] : []

export const destroys: Effects = ({ guest }) => [{ kind: 'deletes-disks', guest, by: 'removal' }]
export const deletesVolume: Effects = ({ node, values: { volume = '' } }) =>
  /[:/](?:vm|subvol|base)-\d+-/.test(volume)
    ? [{ kind: 'deletes-disks', guest: null, by: 'unused', orphan: { node, volid: volume } }]
    : []

export const movesDisk: Effects = ({ guest, values: { disk, volume = '' } }) =>
  guest ? [{ kind: 'moves-disks', guest, key: disk ?? volume }] : []

/** Only an offline migration sends a volume's snapshots along. */
export const mirrorsDisks: Effects = ({ guest, values: { online, target = '' } }) =>
  guest && isPveTrue(online) ? [{ kind: 'moves-disks', guest, target }] : []

/** Removing an attached disk only detaches it, unless `force` is set. */
export const deletesNamedDisks: Effects = ({ guest, values: { force, delete: removed } }) => {
  const keys = (removed?.split(',') ?? []).filter((key) => isPveTrue(force) || /^unused\d/.test(key))
  return keys.length > 0 ? [{ kind: 'deletes-disks', guest, by: 'unused', keys }] : []
}

/** If the call names no storage, it is left empty, which stands for those of the guest. */
export const fills =
  (use: SpaceUse): Effects =>
  ({ node, values: { storage = '' } }) => [takesSpace({ node, storage }, use, null)]

/** A disk given as `STORAGE:GIB` is allocated. */
export const allocatesDisks: Effects = ({ node, values }) =>
  Object.entries(values).flatMap(([key, line = '']) => {
    const isDisk = /^(?:rootfs|(?:ide|sata|scsi|virtio|efidisk|tpmstate|mp)\d+)$/.test(key)
    const storage = isDisk ? /^([\w.-]+):[\d.]+(?:,|$)/.exec(line)?.[1] : undefined
    return storage === undefined ? [] : [takesSpace({ node, storage }, 'disk', null)]
  })

export const restores: Effects = ({ node, guest, values: { archive, restore, ostemplate, force } }) => {
  if (archive === undefined && !isPveTrue(restore)) return []
  const volid = archive || ostemplate || null
  if (!isPveTrue(force)) return [{ kind: 'relies-on-backup', node, volid }]
  return [
    { kind: 'relies-on-backup', node, volid, ...(guest && { replaces: guest.vmid }) },
    { kind: 'deletes-disks', guest, by: 'restore' },
  ]
}

/** With `stop`, vzdump only ends the running backups. */
export const backsUp: Effects = (write) =>
  isPveTrue(write.values['stop'])
    ? []
    : [...fills('backup')(write), ...(write.values['mode'] === 'stop' ? stops('restarts')(write) : [])]
