import { hasCause } from '@steward/causes'
import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { pveshAct } from '../../acts.ts'
import { block, defineRunbook, listChecks, ok, warn } from '../../define-runbook.ts'
import type { PveReader, StorageConfigNow } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import type { Step, Undo } from '../../step.ts'
import { AddStorageInput, locationOf, parametersOf } from './add-input.ts'
import {
  accessCheckStep,
  nodeListChecks,
  nodeListOf,
  nodesServed,
  readNodeStates,
  storageConfigPermissions,
  type NodeState,
} from './node-checks.ts'
import { listNames, readStorageUsers } from './users.ts'

type Readings = {
  quorate: boolean | null
  nodes: readonly NodeState[]
  /** The node that gets the storage first; null if none of its nodes is online. */
  first: string | null
  isTaken: boolean
  /** Another storage at the same location. */
  twin: string | null
}

/** Adds an NFS, SMB, Backup Server or directory storage, and checks it from each of its nodes. */
export const storageAdd = defineRunbook<AddStorageInput, Readings>({
  id: 'storage-add',
  input: AddStorageInput,
  form: { title: 'storage-add.form' },
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  async read(input, pve) {
    const [nodes, storages, answering] = await Promise.all([
      readNodeStates(pve),
      pve.storage.configs(),
      pve.cluster.ownName(),
    ])
    const online = nodesServed(nodes, input.nodes).filter((node) => node.online)
    return {
      quorate: await pve.cluster.quorate(),
      nodes,
      // On the node that answers, PVE mounts the storage at once, and saves nothing if that fails.
      first: (online.find(({ name }) => name === answering) ?? online[0])?.name ?? null,
      isTaken: storages.some(({ id }) => id === input.storage),
      twin: storages.find((storage) => storage.id !== input.storage && isAt(storage, input))?.id ?? null,
    }
  },
  title: ({ storage }) => say('storage-add.title', { storage }),
  checks: checksOf,
  steps(input, { nodes, first }) {
    if (first === null) throw new TypeError('steps were requested without an online node')
    const served = nodesServed(nodes, input.nodes)
    const others = served.filter(({ name, online }) => online && name !== first)
    const isWidened = nodes.length > 1 && input.nodes.join() !== first
    return [
      createStep(input, isWidened ? [first] : input.nodes),
      accessCheckStep(input.storage, first),
      ...(isWidened ? [widenStep(input, first)] : []),
      ...others.map(({ name }) => ({ ...accessCheckStep(input.storage, name), branch: name })),
    ]
  },
  impact: () => ({ downtime: 'none', data: 'none', says: say('storage-add.impact') }),
  permissions: storageConfigPermissions,
  next: ({ storage, content }) =>
    content.includes('backup')
      ? [{ title: say('storage-add.next-job'), runbook: 'backup-job-create', input: { storage }, ask: true }]
      : [],
})

function isAt({ settings }: StorageConfigNow, input: AddStorageInput): boolean {
  const location = locationOf(input)
  return [...Object.keys(location), 'namespace', 'subdir'].every((key) => settings[key] === location[key])
}

/** PVE would create its subdirectories anywhere. */
const systemDirectory = /^\/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|tmp|usr)(\/|$)/

function checksOf(input: AddStorageInput, readings: Readings): RunCheck[] {
  const { storage, type, path: directory = '' } = input
  const { nodes, first, isTaken, twin } = readings
  return listChecks(
    quorateCheck(readings),
    isTaken ? block('id', say('storage-add.taken', { storage })) : ok('id', say('storage-add.free', { storage })),
    nodeListChecks(nodes, input.nodes),
    first === null && block('online', say('storage-add.no-node')),
    twin !== null && warn('twin', say('storage-add.twin', { storage: twin })),
    type === 'dir' &&
      systemDirectory.test(directory) &&
      block('path', say('storage-add.system-directory', { path: directory })),
    type === 'dir' && !input.separateDisk && warn('mount', say('storage-add.root-disk')),
    type === 'pbs' && input.key && warn('key', say('storage-add.key-warning')),
  )
}

const find = async (pve: PveReader, storage: string) => (await pve.storage.configs()).find(({ id }) => id === storage)

function createStep(input: AddStorageInput, nodes: readonly string[]): Step {
  const { storage } = input
  const exists = async (pve: PveReader) => {
    const found = await find(pve, storage)
    return found !== undefined && isAt(found, input)
  }
  return {
    id: 'create',
    title: say('storage-add.title', { storage }),
    act: pveshAct(
      'POST /storage',
      {},
      {
        node: null,
        parameters: { storage, ...parametersOf(input), ...(nodes.length > 0 && { nodes: nodes.join(',') }) },
      },
    ),
    isAlreadyDone: exists,
    verify: async (pve) => ((await exists(pve)) ? null : say('storage-config.missing', { storage })),
    atomic: true,
    explainFailure: ({ words }) => explain(input, words ?? ''),
    undo: input.type === 'pbs' && input.key ? { notPossible: say('storage-add.undo-key') } : removal(storage),
  }
}

/** The catalogue's remedies are for an existing storage; these refer to the form. */
function explain({ type, storage, server = '', nfs4 }: AddStorageInput, error: string): TranslatableMessage | null {
  const is = (...ids: string[]): boolean => ids.some((id) => hasCause(error, id))
  if (is('storage-offline', 'pbs-unreachable'))
    return say(type === 'nfs' && !nfs4 ? 'storage-add.offline-nfs' : 'storage-add.offline', { server })
  if (is('nfs-access-denied')) return say('storage-add.denied-nfs', { server })
  if (type === 'nfs' && is('share-not-writable')) return say('storage-add.root-squash', { server, storage })
  if (is('smb-login-refused', 'pbs-login-refused')) return say('storage-add.denied', { server })
  return is('storage-not-mounted') ? say('storage-add.not-mounted') : null
}

const removal = (storage: string): Undo => ({
  says: say('storage-add.undo', { storage }),
  act: () => pveshAct('DELETE /storage/{storage}', { storage }, { node: null }),
  async guard(pve) {
    // A key may have been added since, and PVE would delete it with the storage.
    if ((await find(pve, storage))?.key) return say('storage-add.undo-key')
    const { dependents, guests, jobs } = await readStorageUsers(storage, pve)
    const users = [...dependents.map(({ id }) => id), ...guests, ...(jobs ?? [])]
    return users.length > 0 ? say('storage-add.undo-in-use', { storage, names: listNames(users) }) : null
  },
  verify: async (pve) => ((await find(pve, storage)) ? say('storage-remove.still', { storage }) : null),
})

function widenStep({ storage, nodes }: AddStorageInput, first: string): Step {
  const wanted = nodes.toSorted().join(',')
  const isWide = async (pve: PveReader) => {
    const found = await find(pve, storage)
    return found !== undefined && nodeListOf(found.settings).join(',') === wanted
  }
  return {
    id: 'widen',
    title: say('storage-add.widen', { storage }),
    act: pveshAct(
      'PUT /storage/{storage}',
      { storage },
      {
        node: null,
        parameters: wanted === '' ? { delete: 'nodes' } : { nodes: wanted },
      },
    ),
    change: [{ what: 'nodes', from: first, to: wanted || null }],
    isAlreadyDone: isWide,
    verify: async (pve) => ((await isWide(pve)) ? null : say('storage-edit.not-saved', { storage })),
    atomic: true,
    // Undoing the first step removes the whole storage.
    undo: 'nothing-to-undo',
  }
}
