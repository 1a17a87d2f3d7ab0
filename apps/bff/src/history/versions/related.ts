import { traitsOf, isResourceKind, versionKinds, type ObjectVersion, type VersionKind } from '@steward/contracts'
import { canKindCause, type SettingGroup } from '@steward/diagnostics'
import { parseDisks } from '@steward/pve-format'
import { findRunbook, hasRunEnded, outputLookupFor, type RunRecord } from '@steward/runbooks'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { runSubjectOf, canChangeSettings } from './attribution.ts'
import { firewallChangedBy } from './firewall.ts'
import type { VersionedObjectSelector } from './recorder.ts'

const all = (...kinds: VersionKind[]): VersionedObjectSelector[] => kinds.map((kind) => ({ kind }))
const ofNode = (node: string): VersionedObjectSelector[] => [
  { kind: 'network', subject: node },
  { kind: 'packages', subject: node },
]

/** The settings that can be the cause of a problem: `guest/101`, `node/pve1`, `storage/nas` or `cluster`. */
export function settingsRelatedTo(about: string | undefined, poller: ClusterPoller): VersionedObjectSelector[] {
  if (about === undefined) return all(...versionKinds)
  const [of, id = ''] = about.split('/')
  if (of === 'node') return [...ofNode(id), { kind: 'node-firewall', subject: id }, ...all('corosync', 'firewall')]
  if (of === 'storage') return [{ kind: 'storage', subject: id }]
  if (of !== 'guest')
    return all(
      'corosync',
      'firewall',
      'node-firewall',
      'network',
      'job',
      'ha',
      'ha-rule',
      'ha-group',
      'options',
      'user',
      'group',
      'role',
      'acl',
    )
  const guest = poller.clusterState().guests.get(id)
  const disks = parseDisks(poller.gathered().inputs.guestConfigs.read.get(id)?.value.values ?? {})
  const storages = [...new Set(disks.flatMap(({ storage }) => storage ?? []))]
  return [
    { kind: 'guest', subject: id },
    { kind: 'guest-firewall', subject: id },
    ...(guest
      ? [...ofNode(guest.node), { kind: 'ha' as const, subject: `${guest.kind === 'qemu' ? 'vm' : 'ct'}:${id}` }]
      : []),
    ...storages.map((subject) => ({ kind: 'storage' as const, subject })),
  ]
}

/** The related objects of each kind that can cause a problem. Where none is known, all; `concerns` narrows those. */
export function settingsThatCanCause(
  causedBy: readonly SettingGroup[],
  about: string | undefined,
  poller: ClusterPoller,
): VersionedObjectSelector[] {
  const related = Map.groupBy(settingsRelatedTo(about, poller), ({ kind }) => kind)
  return versionKinds
    .filter((kind) => canKindCause(causedBy, kind))
    .flatMap((kind) => related.get(kind) ?? (kind.endsWith('-firewall') ? [] : all(kind)))
}

/** False for a job, rule or guest that belongs to other objects, both before and after the change. */
export function concerns(
  { kind, subject, settings, changes }: ObjectVersion,
  about: string | undefined,
  poller: ClusterPoller,
): boolean {
  const [of, id] = about?.split('/') ?? []
  const mayName = (key: string) => {
    const change = changes.find((candidate) => candidate.key === key)
    // A job without a list of guests or a storage applies to any.
    return (change ? [change.from, change.to] : [settings[key]]).some(
      (line) => line?.split(/[,:]/).includes(id ?? '') ?? !change,
    )
  }
  if (of === 'node') return kind !== 'guest' || poller.clusterState().guests.get(subject)?.node === id
  if (of === 'storage') return kind !== 'job' || mayName('storage')
  if (of !== 'guest') return kind !== 'guest' || of === undefined
  if (kind === 'replication') return subject.startsWith(`${id}-`)
  if (kind === 'job') return mayName('vmid') || changes.some(({ key }) => key === 'all' || key === 'pool')
  return kind !== 'ha-rule' || mayName('resources')
}

/**
 * The settings that a run writes. They are read before and after it: many calls have no task that would make Steward
 * read them, and a version should not mix the run's change with another user's.
 */
export function settingsChangedByRun(run: RunRecord): VersionedObjectSelector[] {
  const book = findRunbook(run.runbook)
  if (!book) return []
  const { kind: of, id } = book.subject(run.input)
  const acts = book.steps(run.input, run.facts, outputLookupFor(run)).flatMap(({ act }) => act ?? [])
  const [firewall] = acts.flatMap((act) => firewallChangedBy(act) ?? [])
  // The plan has read it. A reading between two calls would be a version that never was in effect.
  if (firewall) return hasRunEnded(run) || run.state === 'needs-attention' ? [firewall] : []
  return versionKinds.flatMap((kind): VersionedObjectSelector[] => {
    // The run's subject need not be the entry, which may get an ID that the run has chosen.
    const isEntry = kind === 'job' || (isResourceKind(kind) && book.changes?.includes(kind))
    if (isEntry) return acts.some((act) => canChangeSettings(act, kind)) ? [{ kind }] : []
    const subject = of === 'cluster' ? id.slice(kind.length + 1) : id
    // While changes of a network are pending, the settings in use cannot be read, so the first edit counts too.
    const isWritten =
      kind === 'network' ? traitsOf(run.runbook).tab === 'network' : acts.some((act) => canChangeSettings(act, kind))
    return runSubjectOf(kind, subject) === `${of}/${id}` && isWritten ? [{ kind, subject }] : []
  })
}
