import type { RunCheck } from '@steward/contracts'
import {
  isDataDisk,
  isNetworkKey,
  parseDisk,
  parseDisks,
  parseSize,
  systemDisk,
  withOption,
  type ConfigValues,
} from '@steward/pve-format'
import { block, listChecks, type Permission } from '../define-runbook.ts'
import type { Effect } from '../effect.ts'
import { clonePermissions, guestClone, type CloneInput, type CloneReadings } from '../guest/clone/clone.ts'
import { hasCloudInitDrive } from '../guest/clone/clones-form.ts'
import { guestClones } from '../guest/clone/clones.ts'
import { readVmid, vmidChecks, type VmidReadings } from '../guest/clone/vmid.ts'
import { linesAtNextStart, lineDifferences, withoutSizes, writeConfigAct } from '../guest/config/config-change.ts'
import { isDrive } from '../guest/config/config-keys.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { isCdrom } from '../shared/guest/drive-line.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import type { Step } from '../step.ts'
import { output, text, type Output, type OutputLookup } from '../text.ts'
import type { DesiredGuestRequest } from './schema.ts'
import { readDesiredState, settingsChecks, settingsSteps, type DesiredStateReadings } from './settings.ts'
import { receiptPermission } from '../channel/receipt.ts'
import { containerKeysStep } from '../guest/ssh-keys/container-step.ts'
import { isKeysRun } from '../guest/clone/remaining-clones.ts'

/** The part of a clone's input that a document can set, as plain JSON. */
type StoredClone = Pick<CloneInput, 'vmid' | 'newid' | 'name' | 'lines' | 'start' | 'wait'> & {
  copy?: 'full'
  storage?: string | null
  format?: 'qcow2'
  target?: string
  pool?: string
}

/** How the wizard for clones would create a guest of a document. */
export type Creation = {
  template: GuestNow
  input: StoredClone
  source: CloneReadings
  vmid: VmidReadings | null
  checks: Omit<RunCheck, 'instead' | 'waysOut'>[]
  effects: readonly Effect[]
  /** What is done inside a new container after its start. */
  inside?: { keys: string[]; renewsHostKeys: boolean }
}

/** Plans the clone, and compares the document with the guest that it will be; null without a template. */
export async function readCreation(
  wanted: DesiredGuestRequest,
  pve: PveReader,
): Promise<(DesiredStateReadings & { creation: Creation }) | null> {
  const template = wanted.clone && (await pve.guest.find(wanted.clone.template))
  if (!template?.template) return null
  const creation = await planClone(wanted, template, pve)
  const { newid: vmid, name, target: node = template.node } = creation.input
  const guest: GuestNow = { ...template, vmid, name, node, template: false }
  const config = { values: configOfClone(creation), digest: '', pending: {} }
  const future = { ...pve.guest, find: async () => guest, config: async () => config, lockFile: async () => null }
  const readings = await readDesiredState({ ...wanted, digest: undefined }, { ...pve, guest: future })
  // The start is checked with the document's settings, but with the template's disks, which exist already.
  const pending = Object.fromEntries(
    Object.entries(readings.wanted).filter(([key]) => !changedDisks(readings).includes(key)),
  )
  const values = linesAtNextStart({ values: creation.source.config, digest: '', pending })
  const effects = creation.effects.map((effect) =>
    effect.kind === 'starts-guest' ? { ...effect, config: { values } } : effect,
  )
  return { ...readings, creation: { ...creation, effects } }
}

async function planClone(
  { vmid, name, node, clone, disks, options }: DesiredGuestRequest,
  template: GuestNow,
  pve: PveReader,
): Promise<Creation> {
  const bytes = parseSize(disks?.[systemDisk((await pve.guest.config(template)).values) ?? '']?.size)
  const request = {
    ...clone,
    start: clone?.start ?? true,
    vmid: template.vmid,
    count: 1,
    name,
    target: node,
    nameserver: options?.['nameserver'],
  }
  const cluster: PveReader['cluster'] = {
    ...pve.cluster,
    freeVmids: async () => [vmid],
    vmidReferences: (vmids) => pve.cluster.vmidReferences(vmids, { unlessInBatch: true }),
  }
  const readings = await guestClones.read(request, { ...pve, cluster })
  const runs = guestClones.batch?.(request, readings).runs ?? []
  const first: unknown = runs[0]
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the wizard's first child run is a clone
  const { input, forecast } = (first ?? {}) as { input: StoredClone; forecast: CloneReadings }
  return {
    template,
    // Waiting for each guest's agent would hold up the others.
    input: { ...input, wait: false },
    source: forecast,
    vmid: await readVmid(vmid, { ...pve, cluster }),
    checks: guestClones.checks({ ...request, ...(bytes && { gib: bytes / 1024 ** 3 }) }, readings),
    effects: guestClones.effects?.(request, readings) ?? [],
    ...(runs.some(isKeysRun) && {
      inside: { keys: clone?.keys ?? [], renewsHostKeys: !clone?.keepHostKeys },
    }),
  }
}

/** PVE chooses the MAC addresses and volume names of a clone, so they are not known yet. */
function configOfClone({ template, input, source }: Creation): ConfigValues {
  const { protection: _, template: __, ...config } = { ...source.config, ...input.lines }
  config[template.kind === 'qemu' ? 'name' : 'hostname'] = input.name
  for (const [key, line] of Object.entries(config))
    if (isNetworkKey(key)) config[key] = withOption(line, 'hwaddr', null).replace(/^(\w+)=(?:\w\w:){5}\w\w/, '$1')
  for (const { key, volume, storage } of parseDisks(config).filter(isDataDisk))
    config[key] = withOption(config[key] ?? '', 'format', null).replace(volume, `${input.storage ?? storage}:new`)
  return config
}

export const creationChecks = (
  { vmid, clone }: DesiredGuestRequest,
  creation: Creation,
  readings: DesiredStateReadings,
): RunCheck[] =>
  listChecks(
    vmidChecks(vmid, creation.vmid, creation.template.kind),
    creation.checks,
    (clone?.keys ?? []).length > 0 &&
      !creation.inside &&
      !hasCloudInitDrive(creation.source.config) &&
      block('clone.keys', say('wanted.no-cloud-init')),
    settingsChecks(readings).filter(({ level }) => level !== 'ok'),
  )

/** In a pool, the pool's permissions apply to the new guest. */
export const creationPermissions = (
  { template, input, source, inside }: Creation,
  forSettings: readonly Permission[],
): Permission[] => [
  ...clonePermissions(input, source),
  ...(inside ? [receiptPermission(input.target ?? template.node)] : []),
  ...forSettings.map((need) =>
    input.pool && need.path === `/vms/${input.newid}` ? { ...need, orOn: `/pool/${input.pool}` } : need,
  ),
]

/** The settings come before the start, because cloud-init only applies some of them on the first boot. */
export function creationSteps(
  { template, input, source, inside }: Creation,
  readings: DesiredStateReadings,
  known: OutputLookup,
): Step[] {
  const settings = settingsSteps(readings, null)
    // PVE adds no mount point to a container once it is protected.
    .toSorted((a, b) => Number(b.id === 'attach') - Number(a.id === 'attach'))
    .flatMap((step) => (step.id === 'change' ? withVolumeNames(step, readings, known) : step))
  // The start names the user and the address that the guest ends up with.
  const config = linesAtNextStart({
    values: { ...source.config, ...input.lines },
    digest: '',
    pending: readings.wanted,
  })
  return [
    ...guestClone.steps({ ...input, start: false }, source, known),
    // Undoing the clone removes the guest with all its settings.
    ...settings.map((step): Step => ({ ...step, undo: 'nothing-to-undo' })),
    ...guestClone.steps({ ...input, lines: {} }, { ...source, config }, known).filter(({ id }) => id === 'start'),
    ...(inside
      ? [
          containerKeysStep({
            ...inside,
            node: input.target ?? template.node,
            guests: [{ vmid: input.newid, name: input.name }],
            user: 'root',
          }),
        ]
      : []),
  ]
}

const changedDisks = ({ wanted }: DesiredStateReadings): string[] =>
  Object.entries(wanted).flatMap(([key, line]) => (isDrive(key) && line !== null && !isCdrom(line) ? key : []))

/** The options of a disk are written together with its volume, whose name is read from the clone first. */
function withVolumeNames(
  { id, title, change = [] }: Step,
  readings: DesiredStateReadings,
  known: OutputLookup,
): Step[] {
  const guest = requireGuest(readings)
  const wanted = withoutSizes(readings.wanted)
  const disks = changedDisks(readings)
  const linesWith = <Line>(join: (volume: Output<'volume'>, options: string) => Line) => ({
    ...wanted,
    ...Object.fromEntries(
      disks.map((disk) => [disk, join(output(`volume-${disk}`, 'volume'), (wanted[disk] ?? '').replace(/^[^,]*/, ''))]),
    ),
  })
  const lookups = disks.map((disk): Step => ({
    id: `volume-${disk}`,
    title: say('wanted.find-volume', { disk }),
    act: null,
    verify: async (pve) => (disk in (await pve.guest.config(guest)).values ? null : say('disk.missing', { disk })),
    outputs: { volume: async (pve) => parseDisk(disk, (await pve.guest.config(guest)).values[disk] ?? '').volume },
    undo: 'nothing-to-undo',
  }))
  const write: Step = {
    id,
    title,
    change,
    act: writeConfigAct(
      guest,
      linesWith((volume, options) => text`${volume}${options}`),
      null,
    ),
    async verify(pve) {
      const keys = await lineDifferences(
        pve,
        guest,
        linesWith((volume, options) => `${known(volume)}${options}`),
      )
      return keys.length === 0 ? null : say('config.not-so', { keys: keys.join(', ') })
    },
    undo: 'nothing-to-undo',
  }
  return [...lookups, write]
}
