import { editStorage, plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/** A storage that is limited to nodes outside the cluster is not available anywhere. */
export const storageNodeUnknown = defineRule({
  id: 'storage-node-unknown',
  area: 'storage',
  severity: 'notice',
  causedBy: ['storage-access'],
  needs: ['storageConfig', 'nodes'],
  fix: 'fix-storage-nodes',
  repairs: [
    // Without a remaining node there is no plan: an empty list would mean all nodes.
    plan('remove-from-its-nodes', 'storage-edit', (context) => ({
      storage: valueOf(context, 'storage'),
      nodes: valueOf(context, 'remaining')?.split(','),
    })),
    editStorage,
  ],
  check: ({ storageConfig, nodes }) => {
    const members = new Set(nodes.value.filter((node) => !node.ghost).map((node) => node.name))
    return storageConfig.value.flatMap((storage) => {
      const gone = (storage.nodes ?? '').split(',').filter((name) => name !== '' && !members.has(name))
      if (gone.length === 0) return []
      const remaining = storage.nodes
        ?.split(',')
        .filter((name) => members.has(name))
        .join()
      return [
        {
          subject: { kind: 'storage' as const, id: storage.storage },
          params: { storage: storage.storage, nodes: joinSorted(gone), ...(remaining && { remaining }) },
          evidence: [evidenceFrom(storageConfig, `nodes of ${storage.storage}`, storage.nodes)],
        },
      ]
    })
  },
})
