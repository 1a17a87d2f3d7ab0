import type { GuestCause, TileComplaint } from '@steward/contracts'

/** What the household has said about a tile, with the diagnosis of that minute. */
export type TileReport = {
  id: string
  at: number
  tileName: string
  deviceName: string
  complaint: TileComplaint
  /** The guest with the cause, or else the tile's first; null if the tile has none. */
  vmid: string | null
  /** `incomplete`: there is no guest, or one could not be checked. */
  diagnosis: 'running' | 'complete' | 'incomplete'
  cause: GuestCause | null
  end: { at: number; isFixed: boolean } | null
}

type Identity = Pick<TileReport, 'id' | 'vmid'>

/** Each report is a problem of its own, so that the next one of the same tile is notified too. */
export const reportSubject = ({ id, vmid }: Identity): { kind: 'steward' | 'guest'; id: string } =>
  vmid === null ? { kind: 'steward', id: `boards/${id}` } : { kind: 'guest', id: `${vmid}/${id}` }

export function problemIdOfReport(report: Identity): string {
  const { kind, id } = reportSubject(report)
  return `board-tile-reported:${kind}/${id}`
}
