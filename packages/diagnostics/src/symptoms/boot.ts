import { shareStorageOf } from '@steward/verdicts/attachments'
import {
  attachDiskAsSata,
  attachUnusedDisk,
  bootFromDisk,
  disableSecureBoot,
  editCloudInit,
  editHardware,
  openConsole,
  page,
  setBootMemory,
  setFirmware,
  setScsiController,
  startGuest,
} from '@steward/causes/repairs'
import { inEachLanguage, localizeParams } from '@steward/messages'
import {
  bootDevices,
  configuredMemoryMib,
  findBootDifference,
  formatDisplaySize,
  isAgentEnabled,
  isDataDisk,
  isPveTrue,
  parseDisks,
  parseProperty,
  systemDisk,
} from '@steward/pve-format'
import {
  addressedCardsOf,
  dependenciesOf,
  diskTrafficOf,
  hasSystemWritten,
  kernelBytes,
  maySystemRun,
} from '@steward/verdicts/dependencies'
import { cpuTypeOf, genericCpuRepairs, isBaselineCpu } from './cpu-type.ts'
import { hasJustStarted, isAgentAwaited, isWindows, uptimeOf, type SymptomFacts } from './facts.ts'
import { startDelayCauses } from './network/routing.ts'
import {
  cause,
  failed,
  failedOr,
  isExplanation,
  notChecked,
  notInUse,
  ok,
  repairProvider,
  repairsFor,
  settingLines,
  withoutConsequences,
  type Cause,
  type Checks,
  type Outcome,
} from './result.ts'
import { mib, nameOf, text, printable, localize } from './text.ts'
import { isFailedStartOf } from '../rules/power/guest-start-failed.ts'

/** How far a VM has come, from what it has read: nothing, a partition table, a boot loader, or a kernel. */
type Stage = 'nothing' | 'partitions' | 'loader' | 'kernel'

/** A firmware that keeps retrying reads less between two samples. */
const loadingBytes = 256 * 1024
/** The kernels and initramfs of common distributions do not fit into less. */
const leastMemoryMib = 256
/** A distribution's kernel alone is smaller. Its disk drivers are in the initramfs. */
const initramfsBytes = 20 * mib
/** On a busy node, a loaded kernel can take this long to its first write. */
const kernelStartSec = 120

const trafficOf = ({ guest, status }: SymptomFacts, keys?: readonly string[]) =>
  diskTrafficOf(guest.config, status, keys)

function stageOf(facts: SymptomFacts, key: string): Stage {
  const { read, reads } = trafficOf(facts, [key])
  if (read === 0) return 'nothing'
  // SeaBIOS keeps retrying, and reads one sector each time.
  if (read < 256 * 1024 || read / reads <= 512) return 'partitions'
  return read < kernelBytes ? 'loader' : 'kernel'
}

/** undefined if the signs do not show it. */
export function hasBooted(facts: SymptomFacts): boolean | undefined {
  const { guest, status, screen, page: response } = facts
  if (guest.state !== 'ok') return undefined
  if (guest.kind === 'lxc' || facts.agentAnswers || response?.opens || screen === 'login') return true
  if (screen && screen !== 'other') return false
  if (!status?.blockstat) return undefined
  const { read } = trafficOf(facts)
  if (hasSystemWritten(guest.config, status)) return true
  const isLoading =
    trafficOf({ ...facts, status: facts.later?.status }).read > read + loadingBytes ||
    (read >= kernelBytes && uptimeOf(facts) < kernelStartSec)
  return maySystemRun(guest.config, status) || isLoading || hasJustStarted(facts) ? undefined : false
}

/** A start that has failed would fail again, and its problem has the repairs. */
function stoppedCause({ guest, problems }: SymptomFacts): Cause {
  const failure = problems?.find((problem) => isFailedStartOf(problem, guest.vmid))
  if (!failure)
    return cause(
      'guest-stopped',
      'certain',
      {},
      { evidence: ['status: stopped'], repairs: repairsFor(guest, [startGuest]) },
    )
  const { error = '?', because = error } = failure.params
  const reason = inEachLanguage((locale) =>
    printable(String(localizeParams(failure.params, locale)['because'] ?? because)),
  )
  const more = { evidence: [String(error)], repairs: [...(failure.repairs ?? [])] }
  return cause('start-failed', 'certain', { reason }, more)
}

function checkStorage({ guest, topology }: SymptomFacts): Outcome {
  const all = dependenciesOf(guest, topology)
  const causes = all.flatMap(({ kind, id, key, state, provider, isAssumed }) => {
    if (state !== 'failed' || key === null || provider?.vmid === guest.vmid) return []
    const evidence = settingLines(guest, key)
    if (kind === 'nas' && provider)
      return cause(
        'nas-guest-down',
        isAssumed ? 'likely' : 'certain',
        { other: nameOf(provider), key },
        { evidence, repairs: repairProvider(provider, topology) },
      )
    const repairs = repairsFor(guest, [page('show-storages', 'storage')])
    // A running container's share has its own check.
    return kind === 'storage' || (kind === 'directory' && (guest.isStopped || !shareStorageOf(id, topology.storages)))
      ? cause('storage-unavailable', 'certain', { storage: id, key }, { evidence, repairs })
      : []
  })
  const first = causes.find(({ id }) => id === 'nas-guest-down') ?? causes[0]
  const storages = all.filter(({ kind }) => kind === 'storage')
  const names = text([...new Set(storages.map(({ id }) => id))].join(', '))
  const otherwise = storages.every(({ state }) => state === 'ok') ? ok(localize('available'), names) : notChecked(names)
  return failedOr(first ? [first] : [], storages.length > 0 ? otherwise : notInUse(localize('none')))
}

/** The device at which the firmware has stopped before it came to the system's disk, such as an installer's CD. */
function earlierDeviceOf(facts: SymptomFacts, disk: string): string | undefined {
  const [order, stage] = [bootDevices(facts.guest.config), stageOf(facts, disk)]
  if (stage === 'loader' || stage === 'kernel') return undefined
  // A boot menu can be tiny, but OVMF reads a little of every drive.
  const leastBytes = (stage === 'nothing' ? 32 : 256) * 1024
  return order.slice(0, Math.max(0, order.indexOf(disk))).find((key) => trafficOf(facts, [key]).read >= leastBytes)
}

function checkBootOrder(facts: SymptomFacts, isBooted: boolean | undefined): Outcome {
  const { guest } = facts
  const [disk, order] = [systemDisk(guest.config), bootDevices(guest.config)]
  const fine = ok(text(order.join(', ') || '-'))
  if (isBooted) return fine
  const strength = isBooted === false ? 'certain' : 'setting'
  const evidence = settingLines(guest, 'boot', 'bootdisk', 'unused0')
  if (disk === null) {
    const [unused, second] = Object.keys(guest.config).filter((key) => /^unused\d+$/.test(key))
    const repairs = [
      ...(unused && !second ? attachUnusedDisk(guest.vmid, unused) : []),
      ...repairsFor(guest, [editHardware]),
    ]
    return failedOr([cause('boot-disk-missing', strength, {}, { evidence, repairs })], fine)
  }
  const more = { evidence, repairs: bootFromDisk(guest.vmid, disk) }
  const isLoaded = ['loader', 'kernel'].includes(stageOf(facts, disk))
  if (!order.includes(disk) && !isLoaded)
    return failedOr([cause('boot-order', strength, { disk, order: order.join(', ') || '-' }, more)], fine)
  const device = earlierDeviceOf(facts, disk)
  return device ? failedOr([cause('boot-from-other-device', 'setting', { device, disk }, more)], fine) : fine
}

function templateCause(facts: SymptomFacts): Cause | null {
  const { guest, template } = facts
  const difference = template && findBootDifference(guest.config, template.config)
  if (!template || !difference) return null
  const { option, own, wanted } = difference
  const controller = (['virtio-scsi-single', 'virtio-scsi-pci', 'lsi', 'megasas', 'pvscsi'] as const).find(
    (type) => type === wanted,
  )
  const [setting, repairs] =
    option === 'bios'
      ? [localize('firmware'), setFirmware(guest.vmid, wanted === 'ovmf' ? 'ovmf' : 'seabios')]
      : option === 'scsihw'
        ? [localize('disk-controller'), controller ? setScsiController(guest.vmid, controller) : []]
        : [localize('machine-type'), repairsFor(guest, [editHardware])]
  return cause('boot-unlike-template', 'likely', { setting, own, wanted, template: template.name }, { repairs })
}

const showBackups = page('show-backups', 'guests/{{vmid}}/backups')

/** For a Linux kernel that was loaded, if no setting explains why it has stopped. */
const unmountedDiskCause = (facts: SymptomFacts, disk: string): Cause | null =>
  isWindows(facts)
    ? null
    : cause(
        'boot-root-not-mounted',
        'likely',
        { disk },
        { repairs: repairsFor(facts.guest, [openConsole, showBackups]) },
      )

function controllerCause(facts: SymptomFacts, disk: string, stage: Stage): Cause | null {
  const { vmid, config } = facts.guest
  const controller = disk.startsWith('scsi') ? (config['scsihw'] ?? 'lsi') : disk.replace(/\d+$/, '')
  const isVirtio = controller.startsWith('virtio')
  const isSeen = facts.screen === 'no-root-device'
  // OVMF has no driver for LSI, cloud kernels have few besides VirtIO, and Windows comes without VirtIO.
  const isSuspect =
    stage === 'kernel' ? isVirtio === isWindows(facts) : stage === 'nothing' && disk.startsWith('scsi') && !isVirtio
  if (!isSeen && !isSuspect) return null
  const template = facts.template?.config
  const isLikeTemplate = template?.[disk] !== undefined && template['scsihw'] === config['scsihw']
  if (!isSuspect && (isLikeTemplate || trafficOf(facts, [disk]).read < initramfsBytes))
    return unmountedDiskCause(facts, disk)
  const repairs = isVirtio
    ? attachDiskAsSata(vmid, disk)
    : disk.startsWith('scsi')
      ? setScsiController(vmid, 'virtio-scsi-single')
      : repairsFor(facts.guest, [editHardware])
  return cause('boot-controller', isSeen && isSuspect ? 'certain' : 'likely', { disk, controller }, { repairs })
}

function bootFailureCause(facts: SymptomFacts, disk: string): Cause | null {
  const { guest, systemDiskUsedBytes: used } = facts
  const screen = facts.screen === 'other' ? undefined : facts.screen
  const stage = stageOf(facts, disk)
  const isUefi = guest.config['bios'] === 'ovmf'
  const hasKeys = isUefi && isPveTrue(parseProperty(guest.config['efidisk0'] ?? '').options['pre-enrolled-keys'])
  const type = cpuTypeOf(facts)
  const secureBoot = cause('boot-secure-boot', 'likely', {}, { repairs: disableSecureBoot(guest.vmid) })
  const oldCpu = cause(
    'boot-cpu-type',
    'likely',
    { type },
    { repairs: type === 'host' ? [] : genericCpuRepairs(facts, false) },
  )
  if (screen === 'access-denied' && isUefi) return { ...secureBoot, strength: 'certain' }
  if (screen === 'cpu-unsupported') return { ...oldCpu, strength: 'certain' }
  if (screen === 'emergency')
    return cause('boot-emergency', 'certain', {}, { repairs: repairsFor(guest, [openConsole]) })
  if (screen === 'no-root-device') return controllerCause(facts, disk, 'kernel')
  const findsNothing =
    screen === 'no-bootable-device' || screen === 'uefi-shell' || stage === 'nothing' || stage === 'partitions'
  if (findsNothing && used !== undefined && used < 8 * mib) {
    const other = parseDisks(guest.config).find((item) => isDataDisk(item) && item.key !== disk)
    const repairs = other ? bootFromDisk(guest.vmid, other.key) : repairsFor(guest, [editHardware])
    return cause('boot-disk-empty', 'certain', { disk, used: formatDisplaySize(used) }, { repairs })
  }
  if (!screen && !hasKeys && earlierDeviceOf(facts, disk)) return null
  if (hasKeys && stage === 'loader' && screen !== 'uefi-shell') return secureBoot
  if (/32$|^(486|pentium|athlon|coreduo)/.test(type) && !findsNothing) return oldCpu
  const memory = Number(configuredMemoryMib(guest.config))
  if (memory < leastMemoryMib && !findsNothing) {
    const wanted = Math.max(512, Number(configuredMemoryMib(facts.template?.config ?? {})))
    return cause('boot-memory', 'likely', { memory }, { repairs: setBootMemory(guest.vmid, wanted) })
  }
  const known = templateCause(facts) ?? controllerCause(facts, disk, stage)
  if (known) return known
  if (!findsNothing && hasKeys) return secureBoot
  if (!findsNothing) return stage !== 'kernel' ? null : isBaselineCpu(type) ? oldCpu : unmountedDiskCause(facts, disk)
  // The wrong firmware would have read the partition table.
  if (stage === 'nothing' && !screen) return hasKeys ? secureBoot : null
  const [firmware, other] = isUefi ? (['OVMF (UEFI)', 'SeaBIOS'] as const) : (['SeaBIOS', 'OVMF (UEFI)'] as const)
  const restore = repairsFor(guest, [showBackups])
  const change = setFirmware(guest.vmid, isUefi ? 'seabios' : 'ovmf')
  // A clone with its template's firmware is more likely damaged.
  return cause(
    'boot-firmware',
    'likely',
    { firmware, other, disk },
    { repairs: facts.template ? [...restore, ...change] : [...change, ...restore] },
  )
}

/** A system writes to its disk long before its boot has ended. */
function checkBootEnd(facts: SymptomFacts): Outcome {
  const { guest, status, agentAnswers, page: response, screen } = facts
  const isAgentSilent = isAgentEnabled(guest.config['agent']) && agentAnswers === false
  if (!isAgentSilent || response?.opens || screen === 'login') return ok(localize('has-booted'))
  // Windows lacks both until the VirtIO drivers are installed.
  const isStuck =
    status?.netout === 0 &&
    !isAgentAwaited(facts) &&
    !isWindows(facts) &&
    addressedCardsOf(guest.config).some(({ isDisconnected }) => !isDisconnected)
  const more = { evidence: ['netout: 0'], repairs: repairsFor(guest, [openConsole]) }
  return failedOr(
    isStuck ? [cause('boot-incomplete', 'aside', {}, more)] : [],
    notChecked(localize('booting-without-agent')),
  )
}

function checkSystem(facts: SymptomFacts, isBooted: boolean | undefined): Outcome {
  const { guest } = facts
  if (guest.isStopped) return failed(localize('stopped'), stoppedCause(facts))
  if (isBooted && guest.kind === 'lxc')
    return failedOr(startDelayCauses(facts).filter(isExplanation), ok(localize('running')))
  if (isBooted) return checkBootEnd(facts)
  if (isBooted === undefined) return notChecked(hasJustStarted(facts) ? localize('still-starting') : undefined)
  const disk = systemDisk(guest.config)
  const found = disk === null ? null : bootFailureCause(facts, disk)
  const read = formatDisplaySize(trafficOf(facts).read)
  const written = formatDisplaySize(trafficOf(facts).written)
  const minutes = Math.round(uptimeOf(facts) / 60)
  const evidence = settingLines(guest, 'bios', 'efidisk0', 'scsihw', 'cpu', 'memory', disk ?? '')
  return {
    ...failed(localize('has-not-booted'), ...(found ? [{ ...found, evidence }] : [])),
    note: localize('read-and-written-in-min', { read, written, minutes }),
  }
}

function checkCloudInit({ guest, inside }: SymptomFacts): Outcome {
  if (!parseDisks(guest.config).some(({ role }) => role === 'cloudinit')) return notInUse(localize('not-used'))
  if (!inside?.cloudInit) return notChecked()
  const { state, errors } = inside.cloudInit
  if (state === 'running') return notChecked(localize('still-running'))
  if (state === 'done') return ok(localize('done'))
  const more = {
    evidence: [`cloud-init: ${state}`, ...errors],
    repairs: repairsFor(guest, [openConsole, editCloudInit]),
  }
  const found =
    state === 'failed'
      ? cause('cloud-init-failed', 'aside', { message: errors[0] ?? '-' }, more)
      : cause('cloud-init-inactive', 'setting', {}, more)
  return failed(found.title, found)
}

export function checkBoot(facts: SymptomFacts): Checks {
  const isBooted = hasBooted(facts)
  const isVm = facts.guest.kind === 'qemu'
  return withoutConsequences([
    ['storage', checkStorage(facts)],
    ...(isVm && facts.status && !facts.guest.isStopped
      ? [['boot-order', checkBootOrder(facts, isBooted)] as const]
      : []),
    ['system', checkSystem(facts, isBooted)],
    ...(isVm ? [['cloud-init', checkCloudInit(facts)] as const] : []),
  ])
}
