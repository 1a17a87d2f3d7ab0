import { attachTo, chooseAttachment, rebootGuests, removeAttachment, renameDevices } from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import {
  attachmentsOf,
  devicesLike,
  isMountEntry,
  lossOf,
  type Attachment,
  type GuestUser,
} from '@steward/verdicts/attachments'
import type { AttachmentFacts } from './facts.ts'

/** This guest, and the others on its node that have lost the same thing in the same way. */
function guestsWithLoss(attachment: Attachment, { guest, topology, node }: AttachmentFacts) {
  const loss = node && lossOf(attachment, guest.vmid, node)
  const others = topology.guests.flatMap((other) =>
    other.node !== guest.node || other.vmid === guest.vmid || other.isHidden || !node || !loss
      ? []
      : attachmentsOf(other.config ?? {})
          .filter((theirs) => loss === 'outdated' || theirs.source === attachment.source)
          .filter((theirs) => theirs.kind === attachment.kind && !(isMountEntry(theirs) && theirs.kind === 'device'))
          .filter((theirs) => lossOf(theirs, other.vmid, node) === loss)
          .slice(0, 1)
          .map(({ key, line }) => ({ vmid: other.vmid, key, line, isRunning: !other.isStopped })),
  )
  return [{ vmid: guest.vmid, key: attachment.key, line: attachment.line, isRunning: true }, ...others]
}

export const rebootAffected = (attachment: Attachment, facts: AttachmentFacts): Repair[] =>
  rebootGuests(guestsWithLoss(attachment, facts).flatMap(({ vmid, isRunning }) => (isRunning ? vmid : [])))

/** The one device that it may have become, another one, and at last none. */
export function repairMissing(attachment: Attachment, facts: AttachmentFacts): Repair[] {
  const { key, kind, source } = attachment
  const [only, ...others] = kind === 'device' ? devicesLike(source, facts.node?.devices ?? []) : []
  const canRename = only !== undefined && others.length === 0 && !isMountEntry(attachment)
  return [
    ...(canRename ? renameDevices(guestsWithLoss(attachment, facts), only) : []),
    ...chooseAttachment(facts.guest.vmid, key),
    ...(isMountEntry(attachment) ? [] : removeAttachment(facts.guest.vmid, key)),
  ]
}

/** Sets the same attachment up again, for this user. */
export const grantAccess = (
  { key, kind, source, path, isReadOnly }: Attachment,
  { uid, gid }: GuestUser,
  { guest }: AttachmentFacts,
): Repair[] =>
  attachTo('give-it-access', {
    vmid: guest.vmid,
    key,
    source,
    uid,
    gid,
    readOnly: isReadOnly,
    ...(kind === 'device' ? { kind } : { kind: 'directory', ...(path !== null && { path }) }),
  })
