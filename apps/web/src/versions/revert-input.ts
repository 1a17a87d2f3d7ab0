import {
  addedOrRemoved,
  isOwnAccessChange,
  isResourceKind,
  resourceCatalog,
  type ObjectVersion,
  type SettingChange,
} from '@steward/contracts'
import { canRevert, maskedValue, checkGuestRevert } from '@steward/pve-format'
import { toPlanSearch, type RunRequest } from '../runs/index.ts'

/** The longest input that fits into a URL. Chinese notes grow ninefold when encoded. */
const longestInput = 12_000

type Version = Pick<ObjectVersion, 'kind' | 'subject' | 'changes' | 'settings'>

/** The settings of a change that differ from the current ones, and that a run can revert. */
export function revertibleChanges({ kind, changes, settings }: Version): SettingChange[] {
  if (kind === 'guest') {
    const { possible } = checkGuestRevert(Object.fromEntries(changes.map(({ key, from }) => [key, from])), settings)
    return changes.filter(({ key }) => key in possible)
  }
  const isPossible = ({ key, from }: SettingChange) =>
    isResourceKind(kind)
      ? canRevert(resourceCatalog[kind].revert.keys, { key, line: from }, settings)
      : ![from, settings[key]].includes(maskedValue)
  return changes.filter((change) => (settings[change.key] ?? null) !== change.from && isPossible(change))
}

/** The settings of a network or of corosync only work together, and an object is added or removed as a whole. */
export const allowsPartialRevert = ({ kind, changes }: Version): boolean =>
  kind === 'guest' || kind === 'acl' || (kind !== 'network' && kind !== 'corosync' && !addedOrRemoved(kind, changes))

/**
 * The run that reverts a change, except for the `omitted` settings. Null if they are already in effect, no run can
 * revert them, or they are too long for a plan's URL.
 */
export function revertInput(whole: Version, omitted: readonly string[] = []): RunRequest | null {
  // These come and go with their schedule or board, which would break without them.
  if (isOwnAccessChange(whole)) return null
  const version = { ...whole, changes: whole.changes.filter(({ key }) => !omitted.includes(key)) }
  const event = addedOrRemoved(version.kind, version.changes)
  const changesExistence = event === (Object.keys(version.settings).length === 0 ? 'removed' : 'added')
  if (!changesExistence && revertibleChanges(version).length === 0) return null
  const runRequest = runFor(version)
  return runRequest && encodeURIComponent(toPlanSearch(runRequest).input ?? '').length <= longestInput
    ? runRequest
    : null
}

function runFor({ kind, subject, changes, settings }: Version): RunRequest | null {
  const lines = Object.fromEntries(changes.map(({ key, from }) => [key, from]))
  const former = { lines, replaced: Object.fromEntries(changes.map(({ key, to }) => [key, to])) }
  if (isResourceKind(kind)) {
    const event = addedOrRemoved(kind, changes)
    const isGone = Object.keys(settings).length === 0 && event !== 'removed'
    if (isGone || (event && !resourceCatalog[kind].revert.addsAndRemoves)) return null
    return { runbook: 'settings-put-back', input: { kind, id: subject, ...former } }
  }
  switch (kind) {
    case 'guest':
      return { runbook: 'guest-put-back', input: { vmid: Number(subject), ...former } }
    case 'firewall':
      return { runbook: 'firewall-put-back', input: { scope: 'datacenter', ...former } }
    case 'node-firewall':
    case 'guest-firewall':
      return { runbook: 'firewall-put-back', input: { scope: `${kind.split('-')[0]}/${subject}`, ...former } }
    case 'network':
      return { runbook: 'network-put-back', input: { node: subject, ...former } }
    case 'acl':
      return { runbook: 'access-put-back', input: { path: subject, ...former } }
    // Members are added and removed by their own wizards.
    case 'corosync':
      return changes.some(({ key }) => key.endsWith('.nodeid'))
        ? null
        : { runbook: 'corosync-edit', input: { members: membersIn({ ...settings, ...lines }) } }
    default:
      return null
  }
}

function membersIn(lines: Readonly<Record<string, string | null>>) {
  const names = Object.keys(lines).flatMap((key) => /^(.+)\.nodeid$/.exec(key)?.[1] ?? [])
  return names.map((name) => ({
    name,
    votes: Number(lines[`${name}.quorum_votes`] ?? 1),
    links: Object.fromEntries(
      [0, 1, 2, 3, 4, 5, 6, 7].flatMap((link) => {
        const address = lines[`${name}.ring${link}_addr`]
        return address ? [[link, address]] : []
      }),
    ),
  }))
}
