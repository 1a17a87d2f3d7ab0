import type { RunCheck, GuestKind } from '@steward/contracts'
import { block } from '../define-runbook.ts'
import { takesSpace, type TakesSpace } from '../effect.ts'
import { readVmid, vmidChecks, type VmidReadings } from '../guest/clone/vmid.ts'
import type { PveReader, StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'

/** The current state of the node and storage for a new guest. */
export type PlacementReadings = {
  online: boolean
  /** CPU threads of the node. */
  threads: number | null
  quorate: boolean | null
  to: StorageNow | null
  hvm: boolean | null
  number: VmidReadings | null
  /** Today's date, as YYYY-MM-DD. */
  today: string
}

/** The readings of a new guest's place that version 1 may lack. */
export const placementReadingDefaults = { threads: null, hvm: null, number: null } satisfies Partial<PlacementReadings>

type Place = { node: string; storage: string; gib: number; newid?: number | undefined }
type Machine = { node: string; cores: number }

export async function readPlacement({ node, storage, newid }: Place, pve: PveReader): Promise<PlacementReadings> {
  const at = (await pve.cluster.nodes()).find((candidate) => candidate.name === node)
  const online = at?.isMember ?? false
  const [storages, quorate] = await Promise.all([online ? pve.storage.on(node) : [], pve.cluster.quorate(node)])
  const to = storages.find((candidate) => candidate.storage === storage)
  return {
    online,
    threads: at?.cpus ?? null,
    quorate,
    to: to ? { ...to, content: [...to.content] } : null,
    hvm: at?.hvm ?? null,
    number: online ? await readVmid(newid, pve) : null,
    today: new Date(pve.now() * 1000).toISOString().slice(0, 10),
  }
}

/** PVE does not start a VM with more CPUs than its node has (qemu-server: src/PVE/QemuServer.pm, config_to_command). */
export const coresCheck = ({ node, cores }: Machine, { threads }: Pick<PlacementReadings, 'threads'>): RunCheck[] =>
  threads && cores > threads ? [block('cores', say('new.too-many-cores', { node, cores, cpus: threads }))] : []

const gibibyte = 1024 ** 3

export const placementChecks = (place: Place, readings: PlacementReadings, type: GuestKind = 'qemu'): RunCheck[] =>
  readings.online
    ? [...storageChecks(place, readings), ...vmidChecks(place.newid, readings.number, type)]
    : [block('node', say('template.node-offline', { node: place.node }))]

function storageChecks({ storage }: Place, readings: PlacementReadings): RunCheck[] {
  const { to } = readings
  if (!to) return [quorateCheck(readings), block('storage', say('template.no-storage', { storage }))]
  if (!to.active) return [quorateCheck(readings), block('storage', say('template.storage-away', { storage }))]
  return [quorateCheck(readings)]
}

export const spaceForGuest = (place: Place, newGuest: GuestKind): TakesSpace => ({
  ...takesSpace(place, 'disk', place.gib * gibibyte),
  newGuest,
})
