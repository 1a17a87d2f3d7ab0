import { pveAct, type PveAct } from '../acts.ts'
import type { NodeReferences, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** Steps that remove a node from the cluster's lists. An entry for this node only is removed completely. */
export function removeNodeReferenceSteps(
  node: string,
  { replications, storages, backups, rules, groups }: NodeReferences,
): Step[] {
  return [
    ...replications.map((id) =>
      entryStep({
        id: `replication-${id}`,
        title: say('remove.replication', { id }),
        // The copies remain: nothing can be cleaned up on a node that is off.
        act: pveAct(
          'DELETE /cluster/replication/{id}',
          { id },
          {
            parameters: { force: true },
            shell: ['pvesr', 'delete', id, '--force', '1'],
          },
        ),
        isNamed: async (pve) => (await pve.node.mentions(node)).replications.includes(id),
      }),
    ),
    ...storages.map(({ id, nodes }) =>
      entryStep({
        id: `storage-${id}`,
        title: say(nodes.length > 1 ? 'remove.storage' : 'remove.storage-only', { id }),
        act: withoutNode('/storage/{storage}', id, {
          others: nodes.filter((candidate) => candidate !== node),
          shell: (rest) => (rest === null ? ['pvesm', 'remove', id] : ['pvesm', 'set', id, '--nodes', rest]),
        }),
        isNamed: async (pve) => (await pve.node.mentions(node)).storages.some((storage) => storage.id === id),
      }),
    ),
    ...backups.map((id) =>
      entryStep({
        id: `backup-${id}`,
        title: say('remove.backup', { id }),
        act: pveAct(
          'PUT /cluster/backup/{id}',
          { id },
          {
            parameters: { delete: 'node' },
            shell: ['pvesh', 'set', `/cluster/backup/${id}`, '--delete', 'node'],
          },
        ),
        isNamed: async (pve) => (await pve.node.mentions(node)).backups.includes(id),
      }),
    ),
    ...rules.map(({ id, nodes }) =>
      entryStep({
        id: `rule-${id}`,
        title: say('remove.rule', { id }),
        act: withoutNode('/cluster/ha/rules/{rule}', id, {
          others: nodes.filter((candidate) => nameOf(candidate) !== node),
          more: { type: 'node-affinity' },
          shell: (rest) =>
            rest === null
              ? ['ha-manager', 'rules', 'remove', id]
              : ['ha-manager', 'rules', 'set', 'node-affinity', id, '--nodes', rest],
        }),
        isNamed: async (pve) => (await pve.node.mentions(node)).rules.some((rule) => rule.id === id),
      }),
    ),
    ...groups.map(({ id, nodes }) =>
      entryStep({
        id: `group-${id}`,
        title: say('remove.group', { id }),
        act: withoutNode('/cluster/ha/groups/{group}', id, {
          others: nodes.filter((candidate) => nameOf(candidate) !== node),
          shell: (rest) =>
            rest === null ? ['ha-manager', 'groupremove', id] : ['ha-manager', 'groupset', id, '--nodes', rest],
        }),
        isNamed: async (pve) => (await pve.node.mentions(node)).groups.some((group) => group.id === id),
      }),
    ),
  ]
}

/** HA stores a node with its priority, as `pve1:2`. */
const nameOf = (entry: string): string => entry.split(':')[0] ?? ''

type Without = {
  others: readonly string[]
  more?: { type?: 'node-affinity' }
  /** The shell command that saves the remaining nodes; with null, it removes the entry. */
  shell: (rest: string | null) => readonly string[]
}
function withoutNode(
  entry: '/storage/{storage}' | '/cluster/ha/rules/{rule}' | '/cluster/ha/groups/{group}',
  id: string,
  { others, more = {}, shell }: Without,
): PveAct {
  if (others.length === 0)
    return pveAct(`DELETE ${entry}`, { storage: id, rule: id, group: id }, { shell: shell(null) })
  const nodes = others.join(',')
  return pveAct(
    `PUT ${entry}`,
    { storage: id, rule: id, group: id },
    { parameters: { ...more, nodes }, shell: shell(nodes) },
  )
}

type Entry = Pick<Step, 'id' | 'title'> & { act: PveAct; isNamed: (pve: PveReader) => Promise<boolean> }
const entryStep = ({ isNamed, ...step }: Entry): Step => ({
  ...step,
  isAlreadyDone: async (pve) => !(await isNamed(pve)),
  verify: async (pve) => ((await isNamed(pve)) ? say('remove.still-named') : null),
  undo: { notPossible: say('remove.undo-list') },
})
