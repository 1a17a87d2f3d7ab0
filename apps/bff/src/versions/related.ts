import { versionKinds, type VersionKind } from '@steward/contracts'
import { parseDisks } from '@steward/pve-format'
import { findRunbook, isOver, type RunRecord } from '@steward/runbooks'
import type { ClusterPoller } from '../readers/cluster-poller.ts'
import type { Objects } from './keeper.ts'

const all = (...kinds: VersionKind[]): Objects[] => kinds.map((kind) => ({ kind }))
const ofNode = (node: string): Objects[] => [
  { kind: 'network', subject: node },
  { kind: 'packages', subject: node },
]

/** The settings that can be the cause of a problem: `guest/101`, `node/pve1`, `storage/nas` or `cluster`. */
export function relatedTo(about: string | undefined, poller: ClusterPoller): Objects[] {
  if (about === undefined) return all(...versionKinds)
  const [of, id = ''] = about.split('/')
  if (of === 'node') return [...ofNode(id), ...all('corosync')]
  if (of === 'storage') return [{ kind: 'storage', subject: id }]
  if (of !== 'guest')
    return all('corosync', 'network', 'job', 'ha', 'ha-rule', 'options', 'user', 'group', 'role', 'acl')
  const guest = poller.picture().guests.get(id)
  const disks = parseDisks(poller.gathered().facts.guestConfigs.read.get(id)?.value.values ?? {})
  const storages = [...new Set(disks.flatMap(({ storage }) => storage ?? []))]
  return [
    { kind: 'guest', subject: id },
    ...(guest
      ? [...ofNode(guest.node), { kind: 'ha' as const, subject: `${guest.kind === 'qemu' ? 'vm' : 'ct'}:${id}` }]
      : []),
    ...storages.map((subject) => ({ kind: 'storage' as const, subject })),
  ]
}

/** The settings that a run has written without a task, which would make Steward read them anyway. */
export function changedBy(run: RunRecord): Objects[] {
  const isUnseen = run.steps.some(({ intent, upid }) => intent?.act.kind === 'pve' && upid === null)
  const subject = isOver(run) && isUnseen ? findRunbook(run.runbook)?.subject(run.input) : undefined
  if (subject?.kind === 'guest' || subject?.kind === 'storage') return [{ kind: subject.kind, subject: subject.id }]
  return all(...versionKinds.filter((kind) => subject?.id.startsWith(`${kind} `)))
}
