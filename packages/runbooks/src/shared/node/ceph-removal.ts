import type { RunCheck } from '@steward/contracts'
import { block, listChecks, warn } from '../../define-runbook.ts'
import type { CephDaemon } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../list-names.ts'

type Daemons = readonly CephDaemon[] | null

const namesOf = (daemons: readonly CephDaemon[]) => listNames(daemons.map(({ kind, id }) => `${kind}.${id}`))
const isUnknown = (all: Daemons) => all === null || all.some(({ node }) => node === null)

function destroyCommand({ kind, id }: CephDaemon): string {
  const destroy = `pveceph ${kind} destroy ${id}`
  return kind === 'osd' ? `ceph osd safe-to-destroy ${id} && systemctl stop ceph-osd@${id} && ${destroy}` : destroy
}

/** `pveceph` only destroys the daemons of the node that it runs on. */
function forgetCommand({ kind, id }: CephDaemon): string {
  if (kind === 'osd') return `ceph osd safe-to-destroy ${id} && ceph osd purge ${id} --yes-i-really-mean-it`
  return kind === 'mon' ? `ceph mon remove ${id}` : `ceph auth del ${kind}.${id}`
}

function removalSteps(node: string, own: readonly CephDaemon[], how: 'destroy' | 'forget'): RunCheck[] {
  // The names come from PVE, and end up in root's shell.
  const plain = own.filter(({ id }) => /^\w[\w.-]*$/.test(id))
  const osds = plain.flatMap(({ kind, id }) => (kind === 'osd' ? [id] : []))
  // Ceph does not release a dead node's OSDs until their data has been copied elsewhere, which may need a new node first.
  const osdsLast = plain.toSorted((a, b) => Number(a.kind === 'osd') - Number(b.kind === 'osd'))
  const commands = how === 'destroy' ? plain.map(destroyCommand) : osdsLast.map(forgetCommand)
  if (osds.length > 0) commands.push(`ceph osd crush remove ${node}`)
  return listChecks(
    osds.length > 0 && { ...warn('ceph-out', say('retire.ceph-out')), command: `ceph osd out ${osds.join(' ')}` },
    plain.length > 0 && {
      ...warn('ceph-daemons', say(`retire.ceph-${how}`, { node })),
      command: commands.join(' && '),
    },
  )
}

/** A running node must leave Ceph first, or Ceph stays one failure away from stopping its guests. */
export function cephRetirementChecks(node: string, all: Daemons): RunCheck[] {
  const own = all?.filter((daemon) => daemon.node === node) ?? []
  if (own.length > 0)
    return [block('ceph', say('retire.ceph', { node, names: namesOf(own) })), ...removalSteps(node, own, 'destroy')]
  return listChecks(
    isUnknown(all) && { ...block('ceph', say('retire.ceph-unknown', { node })), overrideKey: `ceph:${node}` },
  )
}

/** Never blocks: removing a dead node is a repair. */
export function cephCleanUpChecks(node: string, all: Daemons): RunCheck[] {
  const own = all?.filter((daemon) => daemon.node === node) ?? []
  if (own.length > 0)
    return [warn('ceph', say('remove.ceph', { node, names: namesOf(own) })), ...removalSteps(node, own, 'forget')]
  return listChecks(isUnknown(all) && warn('ceph', say('retire.ceph-unknown', { node })))
}
