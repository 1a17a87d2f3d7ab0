import { openAttachWizard, openConsole, editHardware } from '@steward/causes/repairs'
import type { LocalizedText } from '@steward/contracts'
import type { FileInfo } from '@steward/pve-format'
import {
  containerIdOnNode,
  fileInfoOf,
  isNfs,
  isSmb,
  modeAllows,
  sandboxedProgramOf,
  settingOf,
  userLabel,
  userOf,
  type Attachment,
} from '@steward/verdicts/attachments'
import {
  cause,
  failed,
  notChecked,
  notInUse,
  ok,
  repairsFor,
  type Cause,
  type Checks,
  type Outcome,
  type Strength,
} from '../result.ts'
import { text, localize } from '../text.ts'
import { accessTo, type AttachmentFacts, type UserAccess } from './facts.ts'
import { grantAccess } from './repairs.ts'

export function describeOwner({ uid, gid, mode }: FileInfo): LocalizedText {
  const bits = mode.toString(8).padStart(4, '0')
  return localize('owner-mode', { uid, gid, bits })
}

export const asUser = ({ user }: UserAccess): LocalizedText => localize('as-user', { user: userLabel(user) })

/** A test runs outside the service's sandbox, so its success says nothing about that. */
export function withSandbox(passed: Outcome, path: string, access: UserAccess, facts: AttachmentFacts): Outcome {
  const [{ guest, inside }, { user, rights }] = [facts, access]
  if (rights.sandbox === null) return passed
  const { program, isService } = sandboxedProgramOf(rights.sandbox, user, guest.name)
  const found = cause(
    rights.sandbox.state === 'hidden' ? 'sandbox-hides' : 'sandbox-read-only',
    inside?.test && isService ? 'certain' : 'aside',
    { user: userLabel(user), program: program ?? userLabel(user), path },
    { repairs: repairsFor(guest, [openConsole]) },
  )
  return isService
    ? { ...failed(localize('not-in-its-sandbox'), found), note: asUser(access) }
    : { ...passed, causes: [...(passed.causes ?? []), found] }
}

type Denial = UserAccess & { path: string; step: 'read' | 'write'; error: string; strength: Strength }

/** `attachment` is null for what the guest mounts itself. */
function denialCause(denial: Denial, attachment: Attachment | null, facts: AttachmentFacts): Cause {
  const { path, step, error, user, rights, strength } = denial
  const { guest, inside, node } = facts
  const [mount, file] = [inside?.mounts.findLast((other) => other.path === path), fileInfoOf(inside?.files[path])]
  const isBound = attachment?.kind === 'directory'
  const idOutside = (type: 'u' | 'g', id: number) => (isBound ? containerIdOnNode(guest.config, type, id) : null) ?? id
  const values = {
    denied: localize(step === 'read' ? 'cannot-read' : 'can-read-but-not-write', { user: userLabel(user), path }),
    path,
    error,
    source: attachment?.source ?? mount?.source ?? path,
    share: mount?.source ?? path,
    uid: idOutside('u', user.uid),
    gid: idOutside('g', user.gid),
  }
  const onNode = fileInfoOf(node?.files[values.source])
  const evidence = [
    ...(attachment ? [settingOf(attachment)] : []),
    ...(file ? [`${path}: ${describeOwner(file).en}`] : []),
    ...(onNode ? [`${guest.node} ${values.source}: ${describeOwner(onNode).en}`] : []),
  ]
  const found = (id: Parameters<typeof cause>[0] & DenialId, repairs: Cause['repairs'] = []) =>
    cause(id, strength, values, { evidence, repairs })
  const chooseAgain = isBound ? openAttachWizard('set-it-up-again', guest.vmid, `replace=${attachment.key}`) : []
  const type = mount?.type ?? ''
  if (/Read-only/.test(error) || (step === 'write' && mount?.isReadOnly)) return found('source-read-only')
  if (/No space|quota/.test(error)) return found('source-full')
  if (!/denied|not permitted|too large/.test(error)) return found('access-failed')
  if (!rights.isReachable) return found('parent-closed', chooseAgain)
  if (isNfs(type)) return found('nfs-denied')
  if (isSmb(type))
    return file && modeAllows(file, user, step === 'read' ? 5 : 3)
      ? found('smb-denied')
      : found('smb-wrong-owner', chooseAgain)
  if (isBound) return found('directory-wrong-owner', grantAccess(attachment, user, facts))
  if (type === 'virtiofs') return found('directory-wrong-owner')
  const owner = file && inside ? userLabel(userOf(file.uid, inside)) : '?'
  return cause(
    'volume-wrong-owner',
    strength,
    { ...values, owner },
    { evidence, repairs: repairsFor(guest, [openConsole]) },
  )
}
type DenialId =
  | 'source-read-only'
  | 'source-full'
  | 'access-failed'
  | 'parent-closed'
  | 'nfs-denied'
  | 'smb-denied'
  | 'smb-wrong-owner'
  | 'directory-wrong-owner'

function checkStep(
  step: 'read' | 'write',
  path: string,
  attachment: Attachment | null,
  facts: AttachmentFacts,
): Outcome {
  const { inside, guest } = facts
  const access = accessTo(path, facts)
  if (!inside || !access) return notChecked()
  const { rights } = access
  const [{ test }, file, note] = [inside, fileInfoOf(inside.files[path]), asUser(access)]
  const isSetReadOnly = attachment?.isReadOnly ?? inside.mounts.findLast((mount) => mount.path === path)?.isReadOnly
  if (step === 'write' && isSetReadOnly) {
    const setting = attachment ? settingOf(attachment) : 'ro'
    const found = cause('mount-read-only', 'setting', { path, setting }, { repairs: repairsFor(guest, [editHardware]) })
    return { ...notInUse(localize('read-only')), causes: [found] }
  }
  const isAllowed = step === 'read' ? rights.canRead : rights.canWrite
  const error = test ? test[step] : isAllowed ? null : 'Permission denied'
  if (error === undefined) return notChecked(note)
  if (error !== null) {
    // Many services only read, and a volume may be meant for another user.
    const strength = test || (step === 'read' && attachment?.kind !== 'volume') ? 'certain' : 'aside'
    const found = denialCause({ ...access, path, step, error, strength }, attachment, facts)
    const shown = fileInfoOf(facts.node?.files[attachment?.source ?? '']) ?? file
    return { ...failed(test ? text(error) : localize('not-allowed'), found), note: shown && describeOwner(shown) }
  }
  const passed = describeSuccess(step, { ...access, path }, attachment, facts)
  const isAffected = rights.sandbox?.state === (step === 'read' ? 'hidden' : 'read-only')
  return isAffected ? withSandbox(passed, path, access, facts) : passed
}

function describeSuccess(
  step: 'read' | 'write',
  access: UserAccess & { path: string },
  attachment: Attachment | null,
  facts: AttachmentFacts,
): Outcome {
  const [{ inside, guest }, { path, rights, user }] = [facts, access]
  const [test, file, note] = [inside?.test, fileInfoOf(inside?.files[path]), asUser(access)]
  const values = { user: userLabel(user), path }
  const uid = (attachment?.kind === 'directory' ? containerIdOnNode(guest.config, 'u', user.uid) : null) ?? user.uid
  if (step === 'read') {
    const { entries, closedEntries: count } = rights
    const isNotable = count > 0 && attachment?.kind !== 'volume'
    return {
      ...ok(localize('entries', { entries }), note),
      causes: isNotable ? [cause('entries-closed', 'aside', { ...values, count, uid })] : [],
    }
  }
  if (test?.remove)
    return failed(
      text(test.remove),
      cause('test-file-left', 'certain', { ...values, file: test.file, error: test.remove }),
    )
  if (!test && file?.freeBytes === 0)
    return failed(
      localize('full'),
      denialCause({ ...access, path, step, error: 'No space', strength: 'certain' }, attachment, facts),
    )
  const result = test ? localize('test-file-written-and-removed') : localize('allowed-not-tried')
  const count = attachment?.kind === 'volume' ? 0 : rights.unwritableDirectories
  if (count === 0) return ok(result, note)
  return {
    ...ok(result, localize('not-in-all-subdirectories', { note })),
    causes: [cause('subdirectories-unwritable', 'aside', { ...values, count, uid })],
  }
}

/** Whether the service's user may read and write a directory inside: by a real test, or else by asking the kernel. */
export function checkAccess(path: string, attachment: Attachment | null, facts: AttachmentFacts): Checks {
  const read = checkStep('read', path, attachment, facts)
  return [
    ['read', read],
    ['write', read.state === 'failed' ? notChecked() : checkStep('write', path, attachment, facts)],
  ]
}
