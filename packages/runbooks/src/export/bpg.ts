import {
  isAgentEnabled,
  isSettingEnabled,
  isPveFalse,
  isPveTrue,
  parseBootOrder,
  parseDisk,
  parseProperty,
  parseSize,
  type ConfigValues,
} from '@steward/pve-format'
import { isCloudInitDrive } from '../shared/guest/drive-line.ts'
import {
  identifierOf,
  keysIn,
  secretVariableIn,
  plainExportText,
  type DeclaredImage,
  type DeclaredVm,
  type DeclaredState,
} from './desired-state.ts'

/**
 * A value of a resource for Terraform's provider `bpg/proxmox` or for Pulumi's, which is generated from it. The names
 * are Pulumi's; a list of objects is a block that Terraform repeats.
 */
export type ProviderValue = string | number | boolean | ProviderReference | readonly ProviderValue[] | ProviderArguments
export type ProviderReference = { readonly secret: string } | { readonly image: string }
export type ProviderArguments = { readonly [name: string]: ProviderValue | undefined }
export type ProviderResource = { name: string; arguments: ProviderArguments }
export type ProviderResources = {
  images: readonly ProviderResource[]
  vms: readonly ProviderResource[]
  secrets: readonly string[]
}

export const isReference = (value: object): value is ProviderReference => 'secret' in value || 'image' in value

/**
 * The provider's resources for a plan; null if the provider does not support one of the options, which would be lost
 * silently.
 */
export function providerResourcesOf(
  { images, vms }: DeclaredState,
  configs: Readonly<Record<string, ConfigValues>>,
): ProviderResources | null {
  const made = vms.map((vm) => machineOf(vm, { images, config: configs[vm.source?.vmid ?? ''] ?? null }))
  if (made.some((vm) => vm === null)) return null
  return {
    images: images.map(({ node, storage, file, url, sum }) => ({
      name: identifierOf(file),
      arguments: {
        nodeName: node,
        datastoreId: storage,
        contentType: 'import',
        fileName: file,
        url,
        checksum: sum?.value,
        checksumAlgorithm: sum?.algorithm,
        // Otherwise a change of the file at its address would replace the VM.
        overwrite: false,
      },
    })),
    vms: made.filter((vm) => vm !== null),
    secrets: [
      ...new Set(vms.flatMap(({ options }) => Object.values(options).flatMap((text) => secretVariableIn(text) ?? []))),
    ],
  }
}

type Around = { images: readonly DeclaredImage[]; config: ConfigValues | null }

function machineOf(vm: DeclaredVm, around: Around): ProviderResource | null {
  const { name, node, vmid, source, template, started } = vm
  const options = Object.fromEntries(Object.entries(vm.options).map(([key, text]) => [key, plainExportText(text)]))
  if (Object.keys(options).some((key) => !known.test(key))) return null
  if (source && around.config === null) return null
  return {
    name: identifierOf(name),
    arguments: {
      name,
      nodeName: node,
      vmId: vmid === null ? undefined : Number(vmid),
      template: template || undefined,
      started: template ? false : started,
      description: options['description'],
      tags: options['tags']?.split(/[;,\s]+/).filter(Boolean),
      clone: source
        ? {
            vmId: Number(source.vmid),
            nodeName: source.node,
            full: source.full,
            datastoreId: source.storage ?? undefined,
          }
        : undefined,
      poolId: source?.pool ?? undefined,
      // If one of these is left out, the provider sets its own default, for a clone too.
      onBoot: isSettingEnabled(around.config ?? {}, 'onboot'),
      hookScriptFileId: around.config?.['hookscript'],
      operatingSystem: options['ostype'] && { type: options['ostype'] },
      bios: options['bios'],
      efiDisk: efiDiskOf(options['efidisk0']),
      cpu: providerCpuBlock(options, around.config ?? {}),
      memory: providerMemoryBlock(options, around.config ?? {}),
      agent: options['agent'] === undefined ? undefined : { enabled: isAgentEnabled(options['agent']) },
      scsiHardware: options['scsihw'],
      bootOrders: parseBootOrder(options['boot']) ?? undefined,
      disks: disksOf(vm, options, around),
      networkDevices: options['net0'] === undefined ? undefined : [networkOf(options['net0'])],
      serialDevices: options['serial0'] === undefined ? undefined : [{}],
      vga: options['vga'] && { type: options['vga'] },
      initialization: initializationOf(vm, options, around),
    },
  }
}

const known =
  /^(name|ostype|cores|memory|cpu|scsihw|scsi[01]|boot|serial0|vga|agent|net0|ipconfig0|bios|efidisk0|ciuser|cipassword|sshkeys|nameserver|searchdomain|ciupgrade|description|tags|digest)$/

const figure = (text: string | undefined) => (text === undefined ? undefined : Number(text))

/** Leaves out an empty block. */
function some(given: ProviderArguments): ProviderArguments | undefined {
  const set = Object.entries(given).filter(([, value]) => value !== undefined)
  return set.length === 0 ? undefined : Object.fromEntries(set)
}

/**
 * The `cpu` block. The provider sets everything that a block leaves out to its own defaults, and its default CPU type
 * is too old for many images. `config` supplies the rest: null if it is not known, empty for a new VM.
 */
export function providerCpuBlock(
  { cores, sockets, cpu }: ConfigValues,
  config: ConfigValues | null,
): ProviderArguments | undefined {
  if (cores === undefined && sockets === undefined && cpu === undefined) return undefined
  if (config === null) return { cores: figure(cores), sockets: figure(sockets) }
  const { first, options } = parseProperty(cpu ?? config['cpu'] ?? 'kvm64')
  return {
    cores: figure(cores ?? config['cores']),
    sockets: figure(sockets ?? config['sockets']),
    numa: isSettingEnabled(config, 'numa') || undefined,
    type: first ?? options['cputype'] ?? 'kvm64',
    flags: options['flags']?.split(';'),
  }
}

/**
 * The `memory` block. The provider removes the balloon device unless a size is given; PVE's default is all of the
 * memory.
 */
export function providerMemoryBlock(
  { memory }: ConfigValues,
  config: ConfigValues | null,
): ProviderArguments | undefined {
  const dedicated = figure(memory)
  if (dedicated === undefined || config === null) return dedicated === undefined ? undefined : { dedicated }
  return { dedicated, floating: Math.min(dedicated, figure(config['balloon']) ?? dedicated) }
}

function efiDiskOf(line: string | undefined): ProviderArguments | undefined {
  if (line === undefined) return undefined
  const { options } = parseProperty(line)
  const { storage } = parseDisk('efidisk0', line)
  return {
    datastoreId: storage ?? undefined,
    type: options['efitype'],
    preEnrolledKeys: isPveTrue(options['pre-enrolled-keys']),
  }
}

function networkOf(line: string): ProviderArguments {
  const { first, options } = parseProperty(line)
  return { model: first ?? undefined, bridge: options['bridge'], vlanId: figure(options['tag']) }
}

const gib = 1024 ** 3
const inGib = (size: string | null | undefined) => Math.ceil((parseSize(size ?? undefined) ?? 0) / gib)

/** The options of a disk, which the provider would reset if they were left out. */
function usedAs({ options }: ReturnType<typeof parseProperty>): ProviderArguments {
  return {
    discard: options['discard'],
    iothread: isPveTrue(options['iothread']) || undefined,
    ssd: isPveTrue(options['ssd']) || undefined,
    cache: options['cache'],
    aio: options['aio'],
    backup: isPveFalse(options['backup']) ? false : undefined,
    replicate: isPveFalse(options['replicate']) ? false : undefined,
  }
}

/** A clone names its disk only if it grows, and then with its storage. */
function disksOf(
  { grown, source }: DeclaredVm,
  options: ConfigValues,
  { images, config }: Around,
): ProviderValue | undefined {
  if (config) {
    if (!grown) return undefined
    const line = config[grown.disk] ?? ''
    return [
      {
        interface: grown.disk,
        datastoreId: source?.storage ?? parseDisk(grown.disk, line).storage ?? undefined,
        size: inGib(grown.size),
        ...usedAs(parseProperty(line)),
      },
    ]
  }
  const line = options['scsi0']
  if (line === undefined) return undefined
  const property = parseProperty(line)
  const from = property.options['import-from']
  const image = images.find(({ storage, file }) => from === `${storage}:import/${file}`)
  return [
    {
      interface: 'scsi0',
      datastoreId: parseDisk('scsi0', line).storage ?? undefined,
      importFrom: image ? { image: identifierOf(image.file) } : from,
      size: grown ? inGib(grown.size) : undefined,
      ...usedAs(property),
    },
  ]
}

/** Without its storage, the drive would be created on a default one that may not exist. */
function initializationOf(
  { options: sent, source }: DeclaredVm,
  options: ConfigValues,
  { config }: Around,
): ProviderArguments | undefined {
  const { ciuser, sshkeys, nameserver, searchdomain, ipconfig0 } = options
  const password = secretVariableIn(sent['cipassword'] ?? '')
  const lines = config ?? options
  const drive = Object.keys(lines).find((key) => isCloudInitDrive(lines[key] ?? ''))
  const { ip, gw, ip6, gw6 } = parseProperty(ipconfig0 ?? '').options
  const wanted = some({
    ipConfigs:
      ipconfig0 === undefined
        ? undefined
        : [
            {
              ipv4: ip === undefined ? undefined : some({ address: ip, gateway: gw }),
              ipv6: ip6 === undefined ? undefined : some({ address: ip6, gateway: gw6 }),
            },
          ],
    dns: some({ servers: nameserver?.split(/[\s,]+/), domain: searchdomain }),
    userAccount: some({
      username: ciuser,
      keys: sshkeys === undefined ? undefined : keysIn(sshkeys),
      password: password === null ? undefined : { secret: password },
    }),
  })
  return wanted && drive !== undefined
    ? {
        datastoreId: source?.storage ?? parseDisk(drive, lines[drive] ?? '').storage ?? undefined,
        interface: drive,
        ...wanted,
      }
    : undefined
}
