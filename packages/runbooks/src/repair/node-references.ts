import { pveAct, pveshAct, type PveAct } from '../acts.ts'
import type { NodeReferences, PveReader } from '../pve-reader.ts'
import type { NodeList } from '../reader/node.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** Steps that remove a node from the cluster's lists. An entry for this node only is removed completely. */
export function removeNodeReferenceSteps(node: string, references: NodeReferences): Step[] {
  function step(list: 'replication' | 'storage' | 'backup' | 'rule' | 'group', id: string, act: PveAct): Step {
    const isNamed = async (pve: PveReader) =>
      (await pve.node.references(node))[`${list}s`].some(
        (entry) => (typeof entry === 'string' ? entry : entry.id) === id,
      )
    return {
      id: `${list}-${id}`,
      title: say(list === 'storage' && act.method === 'DELETE' ? 'remove.storage-only' : `remove.${list}`, { id }),
      act,
      isAlreadyDone: async (pve) => !(await isNamed(pve)),
      verify: async (pve) => ((await isNamed(pve)) ? say('remove.still-named') : null),
      undo: { notPossible: say('remove.undo-list') },
    }
  }
  const restricting = (list: keyof typeof nodeLists) =>
    references[`${list}s`].map((entry): Step => ({
      ...step(list, entry.id, withoutNode(list, entry, node)),
      // The call replaces the whole list, or deletes an entry that another node may use by now.
      async guard(pve) {
        const now = (await pve.node.references(node))[`${list}s`].find(({ id }) => id === entry.id)
        return now && listed(now) !== listed(entry) ? say('remove.list-changed', { id: entry.id, node }) : null
      },
    }))
  return [
    ...references.replications.map((id) => step('replication', id, removeReplication(id))),
    ...restricting('storage'),
    ...references.backups.map((id) =>
      step('backup', id, pveshAct('PUT /cluster/backup/{id}', { path: { id }, parameters: { delete: 'node' } })),
    ),
    ...restricting('rule'),
    ...restricting('group'),
  ]
}

const listed = ({ nodes }: NodeList): string => nodes.toSorted().join()

/** The copies remain: nothing can be cleaned up on a node that is off. */
const removeReplication = (id: string): PveAct =>
  pveAct('DELETE /cluster/replication/{id}', {
    path: { id },
    parameters: { force: true },
    shell: ['pvesr', 'delete', id, '--force', '1'],
  })

const nodeLists = {
  storage: { entry: '/storage/{storage}', set: 'pvesm set', remove: 'pvesm remove' },
  rule: {
    entry: '/cluster/ha/rules/{rule}',
    set: 'ha-manager rules set node-affinity',
    remove: 'ha-manager rules remove',
  },
  group: { entry: '/cluster/ha/groups/{group}', set: 'ha-manager groupset', remove: 'ha-manager groupremove' },
} as const

function withoutNode(list: keyof typeof nodeLists, { id, nodes: before }: NodeList, node: string): PveAct {
  const { entry, set, remove } = nodeLists[list]
  const path = { storage: id, rule: id, group: id }
  // HA stores a node with its priority, as `pve1:2`.
  const nodes = before.filter((candidate) => candidate.split(':')[0] !== node).join()
  if (nodes === '') return pveAct(`DELETE ${entry}`, { path, shell: [...remove.split(' '), id] })
  const parameters = { ...(list === 'rule' && { type: 'node-affinity' as const }), nodes }
  return pveAct(`PUT ${entry}`, { path, parameters, shell: [...set.split(' '), id, '--nodes', nodes] })
}
