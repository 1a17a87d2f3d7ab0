import {
  guestConfigPath,
  parseGuestConfigFile,
  savedReplyKey,
  type ConfigValues,
  type NodeDisk,
  type SavedSettings,
} from '@steward/pve-format'
import { pveCalls } from '@steward/pve-format/api'
import { diskLayoutOf, type DiskLayout } from './layout.ts'
import type { GuestData } from './loss.ts'
import { diskReportOf, type DiskReport } from './report.ts'

type Call<Reply> = { path: string; reply: { safeParse: (value: unknown) => { data?: Reply } } }

/** Without `args`, the reply to this call whatever its arguments were. */
function replyOf<Reply>({ replies }: SavedSettings, { path, reply }: Call<Reply>, args?: object): Reply | undefined {
  const key = args ? savedReplyKey(path, args) : Object.keys(replies).find((saved) => saved.split('?')[0] === path)
  return reply.safeParse(replies[key ?? '']).data
}

const disksIn = (saved: SavedSettings): NodeDisk[] => replyOf(saved, pveCalls.nodeDisks) ?? []

export const savedDiskReport = (saved: SavedSettings): DiskReport => diskReportOf(saved, disksIn(saved))

/** The layout at the time when the settings were saved. */
export const savedDiskLayout = (saved: SavedSettings): DiskLayout =>
  diskLayoutOf({
    node: saved.node,
    disks: disksIn(saved),
    groups: replyOf(saved, pveCalls.nodeLvm)?.children ?? [],
    pools: (replyOf(saved, pveCalls.nodeZfs) ?? []).map((pool) => ({
      ...pool,
      ...replyOf(saved, pveCalls.nodeZfsPool, { node: saved.node, name: pool.name }),
    })),
    mountUnits: replyOf(saved, pveCalls.nodeMountUnits) ?? [],
    storages: replyOf(saved, pveCalls.storageConfig) ?? [],
    report: savedDiskReport(saved),
  })

/** A container can have several raw mount entries, of which the parser keeps the last. */
function configIn(file: string): ConfigValues {
  const entries = file.split(/^\[/m)[0]?.match(/(?<=^lxc\.mount\.entry ?[:=]).*/gm)
  return { ...parseGuestConfigFile(file), ...(entries && { 'lxc.mount.entry': entries.join('\n') }) }
}

/** The guests for `forecastLoss`, without their replicas. */
export const savedGuestData = ({ guests, files }: SavedSettings): GuestData[] =>
  guests.map((guest) => {
    const file = files[guestConfigPath(guest)]
    return {
      vmid: guest.vmid,
      name: guest.name,
      backups: guest.backups,
      config: file === undefined ? null : configIn(file),
    }
  })
