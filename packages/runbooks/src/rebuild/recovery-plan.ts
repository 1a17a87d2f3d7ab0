import type { RecoveryPlan } from '@steward/contracts'
import { decodeBytes, type SavedSettings } from '@steward/pve-format'
import {
  disksOf,
  forecastLoss,
  savedDiskLayout,
  savedGuestData,
  type GuestData,
  type GuestLoss,
} from '@steward/verdicts/disks'
import type { StorageConfigNow } from '../pve-reader.ts'
import { connectionInterfaces, findInterface } from '../shared/node/network.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { savedReader } from '../shared/node/saved-reader.ts'
import { nullIfRefused } from './context.ts'
import { cardsIn } from './network/cards.ts'
import { readFormerNetwork } from './network/read.ts'
import { secretsOf } from './storages/read.ts'
import { mountsIn } from './storages/sources.ts'

async function readInstaller(saved: SavedSettings): Promise<Pick<RecoveryPlan, 'installer' | 'uplink'>> {
  const { node } = saved
  const former = savedReader(saved)
  const network = await readFormerNetwork({ node, former, saved })
  const uplink = connectionInterfaces(network)
  const { cidr, cidr6, gateway, gateway6 } = findInterface(uplink[0] ?? '', network)?.settings ?? {}
  const card = cardsIn(saved, network.interfaces).find(({ name }) => uplink.includes(name))
  const dns = await former.get('/nodes/{node}/dns', { node }).catch(nullIfRefused)
  const names = (saved.files['/etc/hosts'] ?? '').replaceAll(/#.*/g, '').split(/\s+/)
  return {
    installer: {
      version: saved.version,
      fileSystem: mountsIn(saved).find(({ path }) => path === '/')?.type ?? null,
      timeZone: (await former.get('/nodes/{node}/time', { node }).catch(nullIfRefused))?.timezone ?? null,
      card: card ? [card.name, card.mac].filter(Boolean).join(' ') : null,
      hostName: names.find((name) => name.startsWith(`${node}.`)) ?? `${node}.${dns?.search ?? 'home.arpa'}`,
      address: cidr ?? cidr6 ?? null,
      gateway: (cidr ? gateway : gateway6) ?? null,
      dns: dns?.dns1 ?? null,
    },
    uplink: uplink.filter((name) => name.includes('.') || /bond|vlan/i.test(findInterface(name, network)?.type ?? '')),
  }
}

function secretsToKeep({ files }: SavedSettings, storages: readonly StorageConfigNow[]): RecoveryPlan['secrets'] {
  const shares = [...(files['/etc/fstab'] ?? '').matchAll(/^(\/\/\S+)\s+(\S+)\s.*\b(?:pass|cred)/gm)]
  return [
    ...storages.flatMap((storage) => {
      const { id: name, key, settings } = storage
      const account = [settings['username'], settings['server']].filter(Boolean).join(', ')
      const kinds = settings['monhost'] ? (['keyring'] as const) : secretsOf(storage)
      return kinds.map((kind) => ({ kind, name, detail: kind === 'key' ? (key ?? '').slice(0, 23) : account }))
    }),
    ...shares.map(([, detail = '', name = '']) => ({ kind: 'mount' as const, name, detail })),
  ]
}

const locationOf = ({
  settings: { type, server, export: directory, share, datastore, namespace, path },
}: StorageConfigNow): string =>
  [type, server, directory ?? share ?? datastore ?? path, namespace].filter(Boolean).join(' ')

type Outlook = Pick<RecoveryPlan['guests'][number], 'state' | 'place' | 'takenAt' | 'hasBackup'>

/** If the disks cannot be traced, the backups are all that can be said. */
function outlookOf(loss: GuestLoss, data: GuestData | undefined): Outlook {
  const [newest] = (data?.backups ?? []).toSorted((a, b) => b.takenAt - a.takenAt)
  const hasBackup = newest ? true : !data?.backups || data.mayHaveOtherBackups ? null : false
  const { state } = loss
  if (loss.state === 'replica') return { state, hasBackup, place: loss.node, takenAt: loss.takenAt }
  const backup = loss.state === 'backup' ? loss : state === 'unknown' ? newest : undefined
  return { state, hasBackup, place: backup?.volid.replace(/:.*/, '') ?? null, takenAt: backup?.takenAt ?? null }
}

/** What the loss of all boot disks means for a node. `known` adds what is known about a guest now. */
export async function describeRecovery(
  saved: SavedSettings,
  known: (vmid: number) => Partial<GuestData> = () => ({}),
): Promise<Omit<RecoveryPlan, 'copy' | 'isFormer'>> {
  const layout = savedDiskLayout(saved)
  const boot = disksOf(layout.root)
  const guests = savedGuestData(saved).map((guest) => ({ ...guest, ...known(guest.vmid) }))
  const loss = forecastLoss(layout, boot, guests)
  const storages = ((await readStorageConfigs(savedReader(saved)).catch(nullIfRefused)) ?? [])
    .filter(({ id }) => layout.storages.some((own) => own.id === id))
    .toSorted((a, b) => a.id.localeCompare(b.id))
  const disks = (areBoot: boolean) =>
    layout.disks
      .filter(({ id }) => boot.includes(id) === areBoot)
      .map(({ id, serial, model, sizeBytes }) => ({
        serial,
        model,
        sizeBytes,
        storages: layout.storages.flatMap((storage) => (disksOf(storage.carrier).includes(id) ? storage.id : [])),
      }))
  const isKnown = boot.length > 0
  return {
    savedAt: saved.savedAt,
    clusterName: saved.clusterName,
    ...(await readInstaller(saved)),
    bootDisks: disks(true),
    otherDisks: disks(false),
    backupStorages: storages
      .filter(({ settings }) => settings['content']?.includes('backup'))
      .map((storage) => ({
        id: storage.id,
        location: locationOf(storage),
        survival: (isKnown && loss.storages.find(({ id }) => id === storage.id)?.survival) || 'unknown',
      }))
      // `local` accepts backups by default, but mostly has none.
      .filter(
        ({ id, survival }) =>
          survival !== 'lost' || guests.some(({ backups }) => backups?.some(({ volid }) => volid.startsWith(`${id}:`))),
      ),
    guests: loss.guests.map((guest) => ({
      vmid: guest.vmid,
      name: guest.name,
      ...outlookOf(
        isKnown ? guest : { ...guest, state: 'unknown' },
        guests.find(({ vmid }) => vmid === guest.vmid),
      ),
      unsaved: loss.files.flatMap(({ source, vmids }) => (vmids.includes(guest.vmid) ? decodeBytes(source) : [])),
    })),
    secrets: secretsToKeep(saved, storages),
    // Well above the guests that may be added while the printed page lies in a drawer.
    freeVmid: (Math.floor(Math.max(800, ...saved.guests.map(({ vmid }) => vmid)) / 100) + 2) * 100 - 1,
  }
}
