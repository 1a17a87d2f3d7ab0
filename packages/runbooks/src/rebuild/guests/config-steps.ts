import type { TranslatableMessage } from '@steward/contracts'
import { guestConfigPath, parseVolume } from '@steward/pve-format'
import { onNodes } from '../../channel/manual-step.ts'
import { provenByReceipt } from '../../channel/receipt.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { receiptCommand } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { unless } from '../shell.ts'
import type { Place } from '../storages/read.ts'
import { listVolumes } from '../storages/volumes.ts'
import { touched } from '../../touched.ts'
import { printSavedConfig } from './config-file.ts'
import type { GuestPlan } from './read.ts'
import { dataVolumesOf } from './volumes.ts'

/** The line has to pass through a terminal in one message. */
const maxConfigsLength = 24_000

const isWritten = ({ way, isListed }: GuestPlan): boolean => way === 'disks' && !isListed
/** A restore over the guest would delete the volumes that it still has, so its VMID is freed instead. */
const isSetAside = ({ restore, isListed }: GuestPlan): boolean => restore !== null && isListed
const isMoved = (guest: GuestPlan): boolean => isSetAside(guest) || guest.replacesRemnant

function commandsOf(node: string, guest: GuestPlan, savedAt: number): string[] {
  const file = guestConfigPath(guest).replace('/etc/pve/', `/etc/pve/nodes/${node}/`)
  const copy = `/var/backups/steward-${savedAt}-${guest.vmid}.conf`
  const hasSettings = ['grep', '-qvE', '^(memory:|meta:|.PENDING.$|$)', file]
  const clearing = guest.replacesRemnant
    ? [unless(['test', '!', '-e', file], unless(hasSettings, `mv ${file} ${copy}.empty`))]
    : []
  if (isWritten(guest))
    return [...clearing, unless(['test', '-e', file], `${printSavedConfig(guest.formerVmid)} > ${file}`)]
  // Once the copy exists, the file is that of the restored guest.
  return isSetAside(guest) ? [unless(['test', '-e', copy], `mv ${file} ${copy}`)] : clearing
}

/** The plan of a joining node is made from its guests' last known configurations. */
async function whyNotDiskless(
  pve: PveReader,
  { node, storages }: Place,
  guest: GuestPlan,
): Promise<TranslatableMessage | null> {
  const now = await pve.guest.find(guest.vmid)
  if (!now) return null
  const changed = say('rebuild.guest-changed', { name: guest.name })
  if (now.node !== node || now.status !== 'stopped') return changed
  const volumes = dataVolumesOf((await pve.guest.config(now)).values).map(({ volume }) => volume)
  const { kept, lost } = guest.volumes
  if (volumes.toSorted().join() !== [...kept, ...lost].toSorted().join()) return changed
  for (const volid of lost) {
    const storage = storages.find(({ id }) => id === parseVolume(volid)?.storage)
    const listed = await listVolumes(pve, node, storage?.id ?? '')
    if (listed ? listed.includes(volid) : storage?.isUsable) return changed
  }
  return null
}

function inGroups(guests: readonly GuestPlan[]): GuestPlan[][] {
  let length = 0
  const groupOf = (guest: GuestPlan) =>
    Math.floor((length += 200 + (isWritten(guest) ? guest.configLength : 0)) / maxConfigsLength)
  return [...Map.groupBy(guests, groupOf).values()]
}

/** No API call creates a guest with its snapshots and raw lines, or a container on an existing volume. */
export function configSteps(place: Place, all: readonly GuestPlan[], savedAt: number): Step[] {
  const { node } = place
  const affected = all.filter((guest) => isWritten(guest) || isMoved(guest) || guest.idRanges.length > 0)
  return inGroups(affected).map((guests, index): Step => {
    const receipt = `rebuild-guests-${index + 1}`
    const ranges = [...new Set(guests.flatMap(({ idRanges }) => idRanges))]
    const lines = [
      ...(ranges.length > 0 ? [`usermod ${ranges.join(' ')} root`] : []),
      ...guests.flatMap((guest) => commandsOf(node, guest, savedAt)),
      receiptCommand(receipt),
    ]
    const says = guests.some(isMoved) ? 'aside' : guests.some(isWritten) ? 'write' : 'ids'
    return {
      id: `configs-${index + 1}`,
      title: say('rebuild.step-configs', { names: listNames(guests.map(({ name }) => name)) }),
      act: {
        kind: 'person',
        touches: [touched.node(node, 'storage'), ...guests.map(touched.guest)],
        noEffects: 'changes only the configurations of guests that are off',
        says: say(`rebuild.configs-${says}`),
        ...(guests.some(isWritten) && { risk: say('rebuild.configs-risk') }),
        commands: [onNodes([node], lines)],
      },
      async guard(pve) {
        for (const guest of guests.filter(isSetAside)) {
          const reason = await whyNotDiskless(pve, place, guest)
          if (reason) return reason
        }
        return null
      },
      ...provenByReceipt(node, receipt),
      undo: 'nothing-to-undo',
    }
  })
}
