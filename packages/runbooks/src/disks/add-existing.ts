import type { StoredSettings } from '@steward/pve-format'
import { diskLayoutOf } from '@steward/verdicts/disks'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, ok } from '../define-runbook.ts'
import { text } from '../form/fields.ts'
import { entryStep } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { storageRemoval } from '../storage/config/add.ts'
import { accessCheckStep, nodeListOf } from '../storage/config/node-checks.ts'
import { findStorageConfig, storageResource } from '../storage/config/resource.ts'
import { addableOf } from './addable.ts'
import { storageNamePattern } from './describe.ts'
import { moveDiskHere, storageNameChecks } from './new-storage.ts'
import { readDiskUses } from './obstacles.ts'
import { readDiskSources } from '../shared/node/disk-layout.ts'
import {
  candidateDisks,
  devicesOfDisks,
  forcedImportChecks,
  forcedImportDeclaration,
  importStep,
  readSharing,
  type DiskSharing,
} from './import-step.ts'
import { diskPermissions } from './target.ts'

const Input = z.object({
  node: nodeName,
  type: z.enum(['zfspool', 'lvmthin', 'lvm']).describe('The type of the new storage'),
  source: text({
    max: 200,
    pattern: /^\w[\w.:+-]*(?:\/\w[\w.+-]*)?$/,
    label: 'add-existing.source',
    rule: say('add-existing.source-rule'),
  }),
  storage: text({ max: 40, pattern: storageNamePattern, label: 'disks.name', rule: say('disks.name-rule') }),
})
type Input = z.infer<typeof Input>
type Readings = {
  quorate: boolean | null
  existing: StoredSettings | null
  isAddable: boolean
  /** The devices on which ZFS looks for the pool, if it has to be imported. */
  importFrom: string[]
  /** Of their disks. Earlier releases did not store it. */
  sharing?: DiskSharing
}

function placeOf({ type, source }: Input): StoredSettings {
  const [vgname = '', thinpool] = source.split('/')
  return type === 'zfspool' ? { type, pool: source } : { type, vgname, ...(thinpool && { thinpool }) }
}

/** Adds a ZFS pool, a thin pool or a volume group as a storage, without touching its data. */
export const storageAddExisting = defineRunbook<Input, Readings>({
  id: 'storage-add-existing',
  changes: ['disks', 'disk-pools', 'storage'],
  input: Input.describe('Add an existing ZFS pool, thin pool or volume group as a storage'),
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  async read({ node, type, source, storage }, pve) {
    const sources = await readDiskSources(pve, node, await pve.disks.report(node))
    const uses = await readDiskUses(pve, node, diskLayoutOf(sources))
    const addable = addableOf(sources, uses, await pve.get('/nodes/{node}/disks/lvmthin', { node }))
    const isKnown = sources.pools.some(({ name }) => name === source)
    // The root pool of another installation would be mounted over this one's.
    const mayImport = type === 'zfspool' && !isKnown && !/^rpool|\//.test(source)
    const hasStorage = uses.layout.storages.some(({ id }) =>
      sources.storages.some((row) => row.storage === id && row.pool === source),
    )
    const disks = mayImport && !hasStorage ? candidateDisks(uses, source) : []
    return {
      ...(disks.length > 0 && { sharing: await readSharing(pve, node, uses, disks) }),
      quorate: await pve.cluster.quorate(),
      existing: (await findStorageConfig(pve, storage))?.settings ?? null,
      isAddable: addable.some((entry) => entry.type === type && entry.source === source),
      importFrom: devicesOfDisks(uses, disks),
    }
  },
  title: ({ source, storage }) => say('add-existing.title', { source, storage }),
  checks: (input, readings) =>
    listChecks(
      quorateCheck(readings),
      readings.isAddable || readings.importFrom.length > 0
        ? ok('source', say('add-existing.kept', input))
        : block('source', say('add-existing.missing', input)),
      readings.sharing && forcedImportChecks(readings.sharing),
      storageNameChecks(input, readings.existing, placeOf(input)),
    ),
  confirm: ({ source }, { importFrom }) => (importFrom.length > 0 ? source : null),
  declaration: ({ source }, { importFrom }) => (importFrom.length > 0 ? forcedImportDeclaration(source) : null),
  steps: (input, { existing, importFrom }) => [
    ...(importFrom.length > 0 ? [importStep({ node: input.node, pool: input.source }, importFrom, true)] : []),
    addStep(input, existing),
    accessCheckStep(input.storage, input.node),
  ],
  impact: () => noImpact,
  next: ({ storage }) => [moveDiskHere(storage)],
  permissions: [storageResource.privilege, ...diskPermissions.slice(1)],
})

function addStep(input: Input, existing: StoredSettings | null): Step {
  const { node, source, storage: id, type } = input
  const title = say('add-existing.title', { source, storage: id })
  if (existing) {
    const nodes = nodeListOf(existing)
    return entryStep(
      storageResource,
      { id, from: { nodes: nodes.join() }, to: { nodes: [...nodes, node].toSorted().join() } },
      { title },
    )
  }
  const to = { ...placeOf(input), content: 'images,rootdir', nodes: node, ...(type === 'zfspool' && { sparse: '1' }) }
  return entryStep(storageResource, { id, from: null, to }, { title, undo: storageRemoval(id) })
}
