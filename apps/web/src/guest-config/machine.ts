import {
  isPveTrue,
  configuredMemoryMib,
  sortedNumberedKeys,
  parseCpuType,
  settingOrDefault,
  parseWithDefaultKey,
} from '@steward/pve-format'
import { formatSize } from '../format/index.ts'
import { systemDriveRow } from './disk-rows.ts'
import { joinPhrases, bytesPerMib, type RowGroup, type RowSource, settingRow, type SettingRow } from './row.ts'

export function computeGroup(source: RowSource): RowGroup {
  const { t, guest, config } = source
  const isVm = guest.kind === 'qemu'
  const limit = Number(settingOrDefault(config, 'cpulimit'))
  const rows = [
    isVm ? vmCpu(source) : containerCpu(source),
    settingRow(t, 'cpu-limit', {
      value: limit === 0 ? t('guestSettings:none') : t('guest:cpuCores', { count: limit }),
      detail: config['cpuunits'] ? t('guestSettings:weight', { weight: config['cpuunits'] }) : '',
      keys: ['cpulimit', 'cpuunits'],
      fields: ['cpuLimit', 'cpuUnits'],
    }),
    settingRow(t, 'memory', {
      value: formatSize(Number(configuredMemoryMib(config)) * bytesPerMib),
      detail: config['hugepages'] ? t('guest:hugepages') : '',
      keys: ['memory'],
      fields: ['memory'],
      mayWait: isVm,
    }),
    isVm ? ballooning(source) : swap(source),
  ]
  return { id: 'compute', label: t('guestSettings:compute'), rows }
}

function vmCpu({ t, config }: RowSource): SettingRow {
  const cores = Number(config['cores'] ?? 1)
  const sockets = Number(settingOrDefault(config, 'sockets'))
  return settingRow(t, 'cpu', {
    value: sockets > 1 ? t('guest:cpuSockets', { sockets, cores }) : t('guest:cpuCores', { count: cores }),
    detail: joinPhrases([parseCpuType(config['cpu']) ?? 'kvm64', isPveTrue(config['numa']) && 'NUMA'], t),
    keys: ['cores', 'sockets', 'cpu', 'numa'],
    fields: ['cores', 'cpuType', 'sockets', 'numa'],
    mayWait: true,
  })
}

const containerCpu = ({ t, config: { cores } }: RowSource): SettingRow =>
  settingRow(t, 'cpu', {
    value: cores === undefined ? t('guest:cpuAll') : t('guest:cpuCores', { count: Number(cores) }),
    keys: ['cores'],
    fields: ['cores'],
  })

function ballooning({ t, config }: RowSource): SettingRow {
  const minMib = Number(config['balloon'] ?? configuredMemoryMib(config))
  const isFixed = minMib >= Number(configuredMemoryMib(config))
  return settingRow(t, 'ballooning', {
    value: t(minMib === 0 ? 'guestSettings:off' : 'guestSettings:on'),
    detail:
      minMib === 0
        ? ''
        : isFixed
          ? t('guestSettings:balloonReports')
          : t('guestSettings:balloonLeast', { least: formatSize(minMib * bytesPerMib) }),
    keys: ['balloon'],
    fields: ['ballooning', 'minMemory'],
    mayWait: true,
  })
}

function swap({ t, config }: RowSource): SettingRow {
  const size = Number(settingOrDefault(config, 'swap'))
  return settingRow(t, 'swap', {
    value: size > 0 ? formatSize(size * bytesPerMib) : t('guestSettings:none'),
    keys: ['swap'],
    fields: ['swap'],
  })
}

const controllers = new Map([
  ['virtio-scsi-single', 'VirtIO SCSI single'],
  ['virtio-scsi-pci', 'VirtIO SCSI'],
  ['lsi', 'LSI 53C895A'],
  ['megasas', 'MegaRAID SAS'],
  ['pvscsi', 'VMware PVSCSI'],
])

export function machineGroup(source: RowSource): RowGroup {
  const { t, config } = source
  const { value: type = 'pc' } = parseWithDefaultKey(config['machine'] ?? '', 'type')
  const controller = config['scsihw'] ?? 'lsi'
  const version = /-(\d.*)$/.exec(type)?.[1]
  const rows = [
    settingRow(t, 'bios', {
      value: config['bios'] === 'ovmf' ? 'UEFI (OVMF)' : 'SeaBIOS',
      keys: ['bios'],
      fields: ['bios'],
      mayWait: true,
    }),
    settingRow(t, 'machine', {
      value: type.includes('q35') ? 'q35' : type.startsWith('pc') ? 'i440fx' : type,
      detail: version === undefined ? '' : t('guestSettings:version', { version }),
      keys: ['machine'],
      fields: ['machine'],
      mayWait: true,
    }),
    systemDriveRow(source, 'efi'),
    systemDriveRow(source, 'tpm'),
    display(source),
    settingRow(t, 'controller', {
      value: controllers.get(controller) ?? controller,
      keys: ['scsihw'],
      fields: ['controller'],
      mayWait: true,
    }),
  ]
  return { id: 'machine', label: t('guestSettings:machine'), rows }
}

const cards = new Map([
  ['std', 'VGA'],
  ['virtio', 'VirtIO-GPU'],
  ['virtio-gl', 'VirGL GPU'],
  ['qxl', 'SPICE'],
  ['vmware', 'VMware'],
])

function display({ t, config }: RowSource): SettingRow {
  const ports = sortedNumberedKeys(config, /^serial\d+$/).length
  const { value: type = 'std', options } = parseWithDefaultKey(config['vga'] ?? '', 'type')
  const other = type.startsWith('serial') ? t('guest:displaySerial', { port: type }) : type
  return settingRow(t, 'display', {
    value: type === 'none' ? t('guestSettings:none') : (cards.get(type) ?? other),
    detail: joinPhrases(
      [options['memory'] && `${options['memory']} MiB`, ports > 0 && t('guest:serialPorts', { count: ports })],
      t,
    ),
    keys: ['vga', 'serial0'],
    fields: ['display', 'serial', 'displayMemory'],
    mayWait: true,
  })
}
