import { rebootGuests, testAttachment } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import { inEachLanguage } from '@steward/messages'
import { attachmentsOf, isShare, isSpareEntry, lossOf, settingOf, type Attachment } from '@steward/verdicts/attachments'
import {
  cause,
  failed,
  isExplanation,
  notChecked,
  notInUse,
  withoutConsequences,
  type Checks,
  type Outcome,
} from '../result.ts'
import { printable, localize } from '../text.ts'
import type { CheckId } from '../impacts.ts'
import { checkContainerDevice, checkVmDevice } from './device.ts'
import { checkDirectory, checkOwnMount } from './directory.ts'
import { accessTo, type AttachmentFacts } from './facts.ts'

function checkPending(attachment: Attachment, { guest }: AttachmentFacts): Checks {
  const values = { thing: attachment.path ?? attachment.source, key: attachment.key }
  const more = { evidence: [settingOf(attachment)], repairs: rebootGuests([guest.vmid]) }
  return [['inside', failed(localize('pending'), cause('attachment-pending', 'certain', values, more))]]
}

/** The path of one attachment, from where it is kept to the service's user. */
export function checkAttachment(attachment: Attachment, facts: AttachmentFacts): Checks {
  const { kind, source, key } = attachment
  if (facts.pending?.[key] !== undefined) return checkPending(attachment, facts)
  const checks =
    kind === 'virtiofs'
      ? checkOwnMount({ path: null, type: kind, source }, facts)
      : kind === 'device'
        ? checkContainerDevice(attachment, facts)
        : kind === 'usb' || kind === 'pci'
          ? checkVmDevice(attachment, facts)
          : checkDirectory(attachment, facts)
  return withoutConsequences(checks)
}

/** The shares that the guest's own system has mounted, or should have. */
function ownSharesOf({ guest, inside }: AttachmentFacts): { path: string; type: string; source: string }[] {
  const given = attachmentsOf(guest.config)
  const all = [...(inside?.fstab ?? []), ...(inside?.mounts ?? []).filter(({ type }) => isShare(type))]
  return [...new Map(all.map((share) => [share.path, share])).values()].filter(
    ({ path, source }) =>
      !given.some((other) => other.path === path || (other.kind === 'virtiofs' && other.source === source)),
  )
}

/** Install scripts add optional lines for every device that a container might want. */
function withoutUnusedEntries(all: readonly Attachment[], { guest, node }: AttachmentFacts): readonly Attachment[] {
  const unused = all.filter(
    (attachment) =>
      node && isSpareEntry(attachment, guest.vmid, node) && lossOf(attachment, guest.vmid, node) === 'missing',
  )
  return unused.length === 1 && all.filter(({ kind }) => kind === 'device').length === 1
    ? all
    : all.filter((attachment) => !unused.includes(attachment))
}

/** Several attachments that work have one path together. */
function mergePaths(paths: readonly Checks[]): Checks {
  const order: readonly CheckId[] = ['nas', 'node', 'inside', 'read', 'write', 'open']
  return order.flatMap((id) => {
    const outcomes = paths.flat().flatMap(([other, outcome]) => (other === id ? outcome : []))
    const passed = outcomes.filter(({ state }) => state === 'ok')
    const [first] = outcomes
    if (!first) return []
    const joined = inEachLanguage((locale) =>
      printable([...new Set(passed.map(({ result }) => result[locale]))].join(', ')),
    )
    const merged: Outcome = outcomes.some(({ state }) => state === 'not-checked')
      ? notChecked()
      : passed.length > 1
        ? { ...first, state: 'ok', result: joined, note: undefined }
        : (passed[0] ?? first)
    return [[id, merged] as const]
  })
}

/** The path of the attachment with the clearest fault, carrying the causes of all. */
export function checkAttachments(facts: AttachmentFacts): Checks {
  const paths = [
    ...withoutUnusedEntries(attachmentsOf({ ...facts.guest.config, ...facts.pending }), facts).map((attachment) =>
      checkAttachment(attachment, facts),
    ),
    ...ownSharesOf(facts).map((share) => withoutConsequences(checkOwnMount(share, facts))),
  ]
  const [only, second] = paths
  if (!only) return [['inside', notInUse(localize('none-configured'))]]
  const causesOf = (path: Checks) => path.flatMap(([, { causes }]) => causes)
  const worst =
    paths.find((path) => causesOf(path).some(isExplanation)) ??
    paths.find((path) => causesOf(path).some(({ strength }) => strength === 'aside'))
  const shown =
    worst ?? (second ? mergePaths(paths).map(([id, outcome]) => [id, { ...outcome, causes: [] }] as const) : only)
  const others = paths.filter((path) => path !== shown).flatMap(causesOf)
  return shown.map(([id, outcome], index) =>
    index === shown.length - 1 ? [id, { ...outcome, causes: [...outcome.causes, ...others] }] : [id, outcome],
  )
}

/** A NAS may refuse what the mount's permissions allow, which only a real file shows. */
export function shareTestsOf(facts: AttachmentFacts): Repair[] {
  const { guest, inside } = facts
  const shares = (inside?.mounts ?? []).filter(({ type, isReadOnly }) => isShare(type) && !isReadOnly)
  return shares.slice(0, 3).flatMap(({ path }) => {
    const access = accessTo(path, facts)
    const key = attachmentsOf(guest.config).find((attachment) => attachment.path === path)?.key
    if (!access?.rights.canWrite || (guest.kind === 'lxc' && key === undefined)) return []
    return testAttachment({ vmid: guest.vmid, uid: access.user.uid, ...(key === undefined ? { path } : { key }) }, path)
  })
}
