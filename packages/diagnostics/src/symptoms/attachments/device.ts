import {
  chooseAttachment,
  openAttachWizard,
  openConsole,
  rebootGuests,
  removeAttachment,
} from '@steward/causes/repairs'
import { namesPciDevice, type GuestAttachments } from '@steward/pve-format'
import {
  attachmentsOf,
  fileInfoOf,
  isMountEntry,
  isRenderDevice,
  isSpareEntry,
  isWithin,
  lossOf,
  modeAllows,
  settingOf,
  usbDevicesAt,
  userLabel,
  type Attachment,
} from '@steward/verdicts/attachments'
import type { TopologyGuest } from '@steward/verdicts/dependencies'
import {
  cause,
  diagnoseOther,
  failed,
  failedOr,
  notChecked,
  notInUse,
  ok,
  repairsFor,
  type Checks,
  type Outcome,
} from '../result.ts'
import { nameOf, text, localize } from '../text.ts'
import { asUser, describeOwner, withSandbox } from './access.ts'
import { accessTo, type AttachmentFacts } from './facts.ts'
import { grantAccess, rebootAffected, repairMissing } from './repairs.ts'

const missing = localize('missing')

const runningVmWith = (matches: (attachment: Attachment) => boolean, { guest, topology }: AttachmentFacts) =>
  topology.guests.find(
    (other) =>
      other.node === guest.node &&
      other.vmid !== guest.vmid &&
      other.state === 'ok' &&
      attachmentsOf(other.config ?? {}).some(matches),
  )

const taken = (attachment: Attachment, other: TopologyGuest, { guest }: AttachmentFacts): Outcome =>
  failed(
    localize('in-another-vm'),
    cause(
      'device-taken',
      'likely',
      { other: nameOf(other), source: attachment.source },
      {
        evidence: [settingOf(attachment)],
        repairs: [
          ...diagnoseOther(other),
          ...(isMountEntry(attachment) ? [] : removeAttachment(guest.vmid, attachment.key)),
        ],
      },
    ),
  )

/** `attachment` is a container's; in a VM, the guest's own groups decide. */
function checkOpening(path: string | undefined, attachment: Attachment | null, facts: AttachmentFacts): Outcome {
  const { inside, guest } = facts
  const access = path === undefined ? undefined : accessTo(path, facts)
  const file = fileInfoOf(inside?.files[path ?? ''])
  if (!inside || !access || !file || path === undefined) return notChecked()
  const [{ test }, { user, rights }, note] = [inside, access, asUser(access)]
  const onlyReads = attachment?.isReadOnly === true
  const isAllowed = rights.canRead && (rights.canWrite || onlyReads)
  const error = test ? test[onlyReads ? 'read' : 'write'] : isAllowed ? null : 'Permission denied'
  if (error === undefined) return notChecked(note)
  // A service may open its serial port exclusively.
  if (error === null || (isAllowed && error.includes('busy'))) {
    const tried = error ? localize('in-use') : localize('opened')
    return withSandbox(ok(test ? tried : localize('allowed-not-tried'), note), path, access, facts)
  }
  const values = { user: userLabel(user), path, number: file.number, owner: describeOwner(file) }
  const source = attachment && `${attachment.source}${path.slice(attachment.path?.length)}`
  const more = {
    evidence: [
      ...(attachment ? [settingOf(attachment)] : []),
      `${path}: ${values.owner.en}`,
      `groups: ${user.groups.join()}`,
    ],
    repairs:
      attachment && source ? grantAccess({ ...attachment, source }, user, facts) : repairsFor(guest, [openConsole]),
  }
  const denial = () => {
    if (!/denied|not permitted/.test(error)) {
      const denied = localize('cannot-open', { user: values.user, path })
      return cause('access-failed', 'certain', { denied, error }, { impact: 'device' })
    }
    const group = inside.groups.find(({ gid }) => gid === file.gid)?.name ?? file.gid
    if (!attachment) return cause('user-lacks-group', 'certain', { ...values, group }, more)
    const isOwnersFault = !modeAllows(file, user, 6) && (user.uid !== 0 || file.uid === 65_534)
    return cause(
      isOwnersFault || !isMountEntry(attachment) ? 'device-wrong-owner' : 'device-not-allowed',
      'certain',
      values,
      more,
    )
  }
  return { ...failed(test ? text(error) : localize('not-allowed'), denial()), note: values.owner }
}

const devicesIn = (directory: string, inside: GuestAttachments | undefined): string[] =>
  Object.entries(inside?.files ?? {}).flatMap(([path, { type }]) =>
    type === 'device' && isWithin(path, directory) ? path : [],
  )

/** A device of the node in a container. */
export function checkContainerDevice(attachment: Attachment, facts: AttachmentFacts): Checks {
  const { guest, node, inside, pci } = facts
  const { source } = attachment
  const path = attachment.path ?? source
  const loss = node && lossOf(attachment, guest.vmid, node)
  const evidence = [settingOf(attachment)]
  const isGpu = isWithin(source, '/dev/dri')
  const isDisplay = (other: Attachment) =>
    other.kind === 'pci' &&
    (pci ?? []).some(({ id, class: type }) => type.startsWith('0x03') && namesPciDevice(other.source, id))
  const vm =
    isGpu && !node?.devices.some((device) => isRenderDevice(device.path)) ? runningVmWith(isDisplay, facts) : undefined
  const strength = node && isSpareEntry(attachment, guest.vmid, node) ? 'aside' : 'certain'
  const lost = cause(
    'device-missing',
    strength,
    { node: guest.node, source },
    { evidence, repairs: repairMissing(attachment, facts) },
  )
  const onNode = !node
    ? notChecked(text(source))
    : vm
      ? taken(attachment, vm, facts)
      : loss === 'missing'
        ? failed(missing, lost)
        : ok(text(source))

  const devices = devicesIn(path, inside)
  const hasRenderDevice = devicesIn('/dev/dri', inside).some(isRenderDevice)
  const isPlaceholder = inside?.files[path]?.type === 'other'
  const outdated = cause(
    'device-outdated',
    strength,
    { path },
    { evidence, repairs: rebootAffected(attachment, facts) },
  )
  const addGpu = openAttachWizard('add-gpu', guest.vmid, 'kind=pci')
  const causes =
    loss === 'missing'
      ? []
      : loss === 'outdated' || isPlaceholder
        ? [outdated]
        : isGpu && devices.length > 0 && !hasRenderDevice
          ? [cause('render-device-missing', 'likely', { path: devices[0] ?? path }, { evidence, repairs: addGpu })]
          : []
  const isThere = devices.length > 0 || (loss === null && node?.files[`${guest.vmid}:${path}`] !== undefined)
  // A service needs the render device of a GPU, and only one of all USB devices.
  const opened = isGpu ? devices.find(isRenderDevice) : devices.length === 1 ? devices[0] : undefined
  return [
    ['node', onNode],
    ['inside', failedOr(causes, isThere && loss !== 'missing' ? ok(text(path)) : notChecked(text(path)))],
    ['open', isGpu && !opened && hasRenderDevice ? notInUse(text(path)) : checkOpening(opened, attachment, facts)],
  ]
}

/** The `VENDOR:PRODUCT` of each device of the node that a VM's line means; undefined if they cannot be listed. */
function idsOnNode(
  { kind, source, line }: Attachment,
  { node, usb, pci, mappedIds }: AttachmentFacts,
): string[] | undefined {
  if (line.includes('mapping=')) return mappedIds?.has(source) ? [mappedIds.get(source) ?? ''] : undefined
  if (kind === 'pci')
    return pci
      ?.filter(({ id }) => namesPciDevice(source.replace(/;.*/, ''), id))
      .slice(0, 1)
      .map(({ vendor, device }) => `${vendor}:${device}`.replaceAll('0x', ''))
  const wanted = source.toLowerCase().replaceAll('0x', '')
  return (
    usb?.flatMap(({ vendid, prodid, busnum, usbpath }) =>
      [`${vendid}:${prodid}`, `${busnum}-${usbpath}`].includes(wanted) ? `${vendid}:${prodid}` : [],
    ) ??
    (node && usbDevicesAt(source, node.devices).flatMap(({ usbId }) => usbId ?? []))
  )
}

/** The makers of serial bridges. Programs use many other USB devices without a driver. */
const needsDriver = /^(?:10c4|1a86|0403|067b|1cf1|0658|303a):/

/** The device inside a VM that its line has given it. */
export function hardwareOf(attachment: Attachment, facts: AttachmentFacts) {
  const [id] = idsOnNode(attachment, facts) ?? []
  const found = facts.inside?.hardware.filter((device) => device.bus === attachment.kind && device.id === id) ?? []
  return found.findLast(({ files }) => files.length > 0) ?? found.at(-1)
}

/** A USB or PCI device in a VM. */
export function checkVmDevice(attachment: Attachment, facts: AttachmentFacts): Checks {
  const { guest, inside } = facts
  const { key, kind, source } = attachment
  const ids = idsOnNode(attachment, facts)
  const evidence = [settingOf(attachment)]
  const device = hardwareOf(attachment, facts)
  const rival =
    kind === 'usb' && !device
      ? runningVmWith((other) => other.kind === 'usb' && other.source === source, facts)
      : undefined
  const onNode = () => {
    if (!ids) return notChecked(text(source))
    if (ids.length === 0)
      return failed(
        missing,
        cause(
          'device-missing',
          'certain',
          { node: guest.node, source },
          { evidence, repairs: repairMissing(attachment, facts) },
        ),
      )
    if (rival && (inside ?? ids.length === 1)) return taken(attachment, rival, facts)
    const twin = cause('usb-ambiguous', 'aside', { source }, { evidence, repairs: chooseAttachment(guest.vmid, key) })
    return failedOr(ids.length > 1 ? [twin] : [], ok(text(source)))
  }
  const noDriver = failed(
    localize('no-driver'),
    cause('device-without-driver', 'certain', { source }, { evidence, repairs: repairsFor(guest, [openConsole]) }),
  )
  const withinVm = () => {
    if (!inside?.hardware.length || !ids?.[0]) return notChecked()
    if (kind === 'usb' && !inside.hardware.some(({ bus }) => bus === 'usb')) return noDriver
    if (!device)
      return failed(
        missing,
        cause('device-not-inside', 'certain', { source }, { evidence, repairs: rebootGuests([guest.vmid]) }),
      )
    if (device.driver === null && (kind === 'pci' || needsDriver.test(device.id))) return noDriver
    return ok(text(device.files[0] ?? device.id), device.driver === null ? undefined : text(device.driver))
  }
  const isWithoutFile = device !== undefined && device.driver !== null && device.files.length === 0
  return [
    ['node', onNode()],
    ['inside', withinVm()],
    ['open', isWithoutFile ? notInUse(localize('no-device-file')) : checkOpening(device?.files[0], null, facts)],
  ]
}
