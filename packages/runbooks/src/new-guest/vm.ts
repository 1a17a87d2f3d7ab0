import { hasCause } from '@steward/causes'
import type { RunCheck } from '@steward/contracts'
import { printBootOrder } from '@steward/pve-format'
import * as z from 'zod'
import { defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { privateHostRemark } from '../external-client.ts'
import * as field from '../form/fields.ts'
import type { FormContext } from '../form/field-types.ts'
import { refinementError } from '../form/form.ts'
import { bestNode, bestStorage, fieldValueOf } from '../form/suggest.ts'
import { createGuestStep, allocatedVmid, startNewGuestStep } from '../guest/clone/new-guest.ts'
import { allocateVmidStep, permissionsAtVmid, vmidField, vmidLocks } from '../guest/clone/vmid.ts'
import { kvmChecks, kvmField } from '../shared/guest/kvm.ts'
import { formatOptionFor, defaultDiskOptions } from '../guest/config/slots.ts'
import { createVmPrivileges } from '../shared/guest/vm-privileges.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { checksum as checksumField, refineChecksum } from '../storage/checksum-field.ts'
import {
  downloadChecks,
  downloadPermissions,
  downloadSteps,
  downloadFileName,
  downloadLocation,
  readDownload,
  upgradeDownload,
  type DownloadInput,
  type DownloadReadings,
} from '../storage/download.ts'
import { downloadedVolume } from '../storage/files.ts'
import { supportsQcow2Tpm } from '../storage/versions.ts'
import type { WithOptional } from '../stored-readings.ts'
import { chooseCpuType, readCpus, type NodeCpu } from '../template/read.ts'
import { text, type OutputLookup, type Output, type ActText } from '../text.ts'
import {
  coresCheck,
  placementChecks,
  readPlacement,
  spaceForGuest,
  placementReadingDefaults,
  type PlacementReadings,
} from './placement.ts'

const nodeOf = (about: FormContext) => fieldValueOf(about, 'node')
const isWindows = (about: FormContext) => fieldValueOf(about, 'system') === 'windows'
const hasCd = (about: FormContext) => fieldValueOf(about, 'from') !== 'nothing'
const isFetched = (about: FormContext) => fieldValueOf(about, 'from') === 'url'

/** Most images are named after their system; null: not recognized. */
function systemByFile(about: FormContext): string | null {
  const file =
    fieldValueOf(about, isFetched(about) ? 'url' : 'iso')
      .split('/')
      .at(-1) ?? ''
  if (/^(en[-_.]|zh[-_.])?(us[-_.])?win(dows)?[-_. ]?(1[01]|[78]|server|20\d\d|\d\dh\d)/i.test(file)) return 'windows'
  const linux =
    /debian|ubuntu|mint|fedora|centos|alma|rocky|rhel|oracle|suse|arch|manjaro|alpine|kali|gentoo|nixos|proxmox|linux/i
  if (linux.test(file)) return 'linux'
  return /bsd|sense|solaris|haiku|reactos/i.test(file) ? 'other' : null
}
const isoFrom = (about: FormContext, of: string) => {
  const [node, storage] = [nodeOf(about), fieldValueOf(about, of)]
  return node === '' || storage === '' ? null : { node, storage, content: 'iso' as const }
}

const Input = z
  .object({
    system: field
      .choice(
        [
          { value: 'linux', label: 'import.system-linux', help: 'new.linux-why' },
          { value: 'windows', label: 'import.system-windows', help: 'new.windows-why' },
          { value: 'other', label: 'import.system-other', help: 'new.other-why' },
        ],
        { label: 'import.system', suggest: systemByFile },
      )
      .default('linux'),
    node: field.node({ suggest: bestNode }),
    from: field
      .choice(
        [
          { value: 'iso', label: 'hardware.cd-iso' },
          { value: 'url', label: 'new.iso-url', help: 'new.iso-url-why' },
          { value: 'nothing', label: 'new.nothing', help: 'new.nothing-why' },
        ],
        { label: 'new.from' },
      )
      .default('iso'),
    source: field
      .storage({
        label: 'hardware.cd-storage',
        shown: hasCd,
        fits: (row, about) => row.node === nodeOf(about) && row.content.includes('iso'),
        suggest: (about) => bestStorage(about, nodeOf(about), 'iso'),
      })
      .optional(),
    url: field
      .text({
        label: 'template.url',
        help: 'new.url-why',
        pattern: /^https?:\/\/[^\s/]+\/\S+$/,
        rule: say('template.url-rule'),
        remark: privateHostRemark,
        shown: isFetched,
        refused: (url) =>
          url === '' ? say('template.url-rule') : downloadFileName(url, 'iso') === null ? say('upload.name-iso') : null,
      })
      .optional(),
    checksum: checksumField({ shown: isFetched }).optional(),
    iso: field
      .file({
        label: 'hardware.cd-file',
        shown: (about) => hasCd(about) && !isFetched(about),
        to: (about) => isoFrom(about, 'source'),
        refused: (volid) => (volid === '' ? say('rule.file') : null),
      })
      .optional(),
    drivers: field
      .file({
        label: 'new.drivers',
        help: 'new.drivers-why',
        url: 'https://fedorapeople.org/groups/virt/virtio-win/direct-downloads/stable-virtio/virtio-win.iso',
        why: (volid) => (volid === '' ? say('new.no-drivers') : null),
        shown: (about) => isWindows(about) && hasCd(about),
        to: (about) => isoFrom(about, 'source'),
      })
      .optional(),
    name: field.guestName({
      remark: (name, { guests }) => (guests.some((row) => row.name === name) ? say('template.name-taken') : null),
    }),
    newid: vmidField(),
    cores: field.number({ label: 'option.cores', min: 1, max: 128 }).default(2),
    memory: field
      .number({
        label: 'option.memory',
        min: 64,
        max: 4_194_304,
        unit: 'MiB',
        suggest: (about) => (isWindows(about) ? '8192' : '2048'),
      })
      .default(2048),
    storage: field.storage({
      label: 'template.storage',
      fits: (row, about) => row.node === nodeOf(about) && row.content.includes('images'),
      suggest: (about) => bestStorage(about, nodeOf(about), 'images'),
    }),
    gib: field.size({ suggest: (about) => (isWindows(about) ? '64' : '32') }),
    bridge: field.bridge({ node: (about) => nodeOf(about) || null }),
    firmware: field
      .choice(
        [
          { value: 'bios', label: 'template.firmware-bios' },
          { value: 'uefi', label: 'template.firmware-uefi' },
          { value: 'secure-boot', label: 'template.firmware-secure' },
        ],
        {
          label: 'template.firmware',
          advanced: true,
          suggest: (about) => (isWindows(about) ? 'secure-boot' : 'bios'),
          remark: (value, about) => (isWindows(about) && value === 'bios' ? say('new.windows-bios') : null),
        },
      )
      .default('bios'),
    agent: field
      .toggle({ label: 'option.agent', help: 'new.agent-why', advanced: true, shown: isWindows, initial: () => true })
      .optional(),
    kvm: kvmField(nodeOf),
    start: field.toggle({ label: 'new.start' }).default(true),
  })
  .refine(({ from, iso }) => from !== 'iso' || iso !== undefined, refinementError(say('rule.file'), 'iso'))
  .refine(({ from, url }) => from !== 'url' || url !== undefined, refinementError(say('template.url-rule'), 'url'))
  .refine(({ from, source }) => from !== 'url' || source !== undefined, refinementError(say('rule.choose'), 'source'))
  .superRefine(refineChecksum)
type Input = z.infer<typeof Input>
type Readings = PlacementReadings & {
  cpus: NodeCpu[]
  version: string | null
  /** The ISO image that PVE downloads first. */
  download: DownloadReadings | null
}

/** The download of the ISO image; null if the image already exists, or none is used. */
const downloadOf = ({ from, url = '', checksum, node, source = '' }: Input): DownloadInput | null =>
  from === 'url' ? { url, checksum, node, storage: source, content: 'iso' } : null

/** The volume that PVE puts into the CD drive. */
function isoOf(input: Input, { download }: Readings): string | Output<'volume'> | undefined {
  const downloadInput = downloadOf(input)
  const place = downloadInput && download && downloadLocation(downloadInput, download)
  return place ? downloadedVolume(place) : input.iso
}

const files = ['iso', 'drivers'] as const

/** Creates a VM that is installed from an ISO image, with the drivers that its system needs for disk and network. */
export const vmCreate = defineRunbook<Input, Readings>({
  id: 'vm-create',
  input: Input,
  traits: { installsFrom: 'iso' },
  form: {
    needs: 'iso',
    title: 'new.vm',
    steps: [
      { title: 'new.step-system', fields: ['name', 'system', 'node', 'from', 'source', 'url', 'checksum', ...files] },
      {
        title: 'template.step-machine',
        fields: ['newid', 'cores', 'memory', 'storage', 'gib', 'bridge', 'firmware', 'agent', 'kvm', 'start'],
      },
    ],
  },
  locks: ({ node, newid }) => [{ kind: 'node', id: node, shared: true }, ...vmidLocks(newid)],
  async read(input, pve) {
    const place = await readPlacement(input, pve)
    const download = downloadOf(input)
    return {
      ...place,
      cpus: place.online ? await readCpus([input.node], pve) : [],
      version: place.online ? await pve.node.version(input.node) : null,
      download: download && place.online ? await readDownload(download, pve) : null,
    }
  },
  stored: {
    version: 2,
    upgrade: (old: WithOptional<Readings, 'download' | keyof typeof placementReadingDefaults>) => ({
      ...placementReadingDefaults,
      ...old,
      download: old.download ? upgradeDownload(old.download) : null,
    }),
  },
  title: ({ name }) => say('new.vm-title', { name }),
  checks: (input, readings) =>
    listChecks(
      isoChecks(input, readings),
      placementChecks(input, readings),
      coresCheck(input, readings),
      kvmChecks({ ...input, hvm: readings.hvm, starts: input.start }),
      input.system === 'windows' &&
        inform('drivers', say(input.drivers === undefined ? 'new.no-drivers' : 'new.with-drivers')),
    ),
  steps: (input, readings, known) => [
    ...isoSteps(input, readings, known),
    allocateVmidStep({ vmid: input.newid, known }),
    createGuestStep({
      node: input.node,
      name: input.name,
      title: say('new.vm-step', { name: input.name }),
      drives: drivesOf(input, readings),
      options: optionsOf(input, readings),
      known,
      failure: ({ words }) => (hasCause(words, 'vmid-taken') ? say('import.vmid-taken') : null),
    }),
    ...(input.start ? [startNewGuestStep({ node: input.node, name: input.name, known })] : []),
  ],
  effects: (input) => [spaceForGuest(input, 'qemu')],
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Allocate' },
    (input, { download }) => {
      const { newid, storage, bridge, from, start } = input
      const downloadInput = downloadOf(input)
      return permissionsAtVmid(newid, [
        ...createVmPrivileges.map((privilege) => ({ path: '/vms', privilege })),
        ...(from === 'nothing' ? [] : [{ path: '/vms', privilege: 'VM.Config.CDROM' }]),
        ...(start ? [{ path: '/vms', privilege: 'VM.PowerMgmt' }] : []),
        { path: `/storage/${storage}`, privilege: 'Datastore.AllocateSpace' },
        { path: `/sdn/zones/localnetwork/${bridge}`, privilege: 'SDN.Use' },
        ...(downloadInput && download ? downloadPermissions(downloadInput, download) : []),
      ])
    },
  ],
  next: ({ name, start }) =>
    start
      ? []
      : [
          {
            runbook: 'guest-power',
            input: { vmid: allocatedVmid, action: 'start' },
            title: say('import.start', { name }),
          },
        ],
})

/** Windows does not see a VirtIO disk until its drivers are installed from the second CD. */
const diskSlot = ({ system, drivers }: Input) => (system === 'linux' || drivers !== undefined ? 'scsi0' : 'sata0')

function isoChecks(input: Input, { download }: Readings): RunCheck[] {
  const downloadInput = downloadOf(input)
  if (!downloadInput || !download) return []
  const checks = downloadChecks(downloadInput, download)
  // Without a checksum it is not possible to compare the files; a user who downloads one by its name expects that file.
  return checks.map((check) =>
    isThereAlready(download, downloadInput) && check.id === 'there'
      ? warn('there', say('new.iso-there', { file: download.file ?? '', storage: downloadInput.storage }))
      : check,
  )
}

const isThereAlready = ({ isThere }: DownloadReadings, { checksum }: DownloadInput): boolean =>
  isThere && checksum === undefined

function isoSteps(input: Input, { download }: Readings, known: OutputLookup): Step[] {
  const downloadInput = downloadOf(input)
  return downloadInput && download ? downloadSteps(downloadInput, download, known) : []
}

function drivesOf(input: Input, readings: Readings): Record<string, ActText> {
  const { storage, gib, drivers, system, firmware } = input
  const { to, version } = readings
  const iso = isoOf(input, readings)
  const slot = diskSlot(input)
  return {
    [slot]: `${storage}:${gib}${formatOptionFor(to?.kind ?? null)}${defaultDiskOptions(slot)}`,
    ...(iso !== undefined && { ide2: text`${iso},media=cdrom` }),
    ...(drivers !== undefined && { ide0: `${drivers},media=cdrom` }),
    ...(firmware !== 'bios' && {
      efidisk0: `${storage}:1${formatOptionFor(to?.kind ?? null)},efitype=4m,pre-enrolled-keys=${firmware === 'secure-boot' ? 1 : 0}`,
    }),
    ...(system === 'windows' && {
      tpmstate0: `${storage}:1${supportsQcow2Tpm(version) ? formatOptionFor(to?.kind ?? null) : ''},version=v2.0`,
    }),
  }
}

function optionsOf(input: Input, { cpus, today }: Readings): Record<string, string> {
  const { name, node, system, cores, memory, bridge, from, drivers, firmware, kvm } = input
  const card = system === 'linux' || drivers !== undefined ? 'virtio' : 'e1000'
  return {
    name,
    ostype: { linux: 'l26', windows: 'win11', other: 'other' }[system],
    cores: String(cores),
    memory: String(memory),
    cpu: chooseCpuType({ image: '', cpu: 'auto', node }, cpus),
    ...(!kvm && { kvm: '0' }),
    scsihw: 'virtio-scsi-single',
    // The disk comes first: it is empty until the installation has ended, and is then the one to start.
    boot: printBootOrder([diskSlot(input), ...(from === 'nothing' ? [] : ['ide2']), 'net0']),
    net0: `${card},bridge=${bridge},firewall=1`,
    ...(firmware !== 'bios' && { bios: 'ovmf', machine: 'q35' }),
    ...((system === 'linux' || input.agent) && { agent: '1' }),
    description: `Created ${today}`,
  }
}
