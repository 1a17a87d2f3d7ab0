import { editStorage } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/** A storage that is limited to nodes outside the cluster is not available anywhere. */
export const storageNodeUnknown = defineRule({
  id: 'storage-node-unknown',
  area: 'storage',
  severity: 'notice',
  needs: ['storageConfig', 'nodes'],
  fix: 'mend-storage-nodes',
  repairs: [editStorage],
  check: ({ storageConfig, nodes }) => {
    const members = new Set(nodes.value.filter((node) => !node.ghost).map((node) => node.name))
    return storageConfig.value.flatMap((storage) => {
      const gone = (storage.nodes ?? '').split(',').filter((name) => name !== '' && !members.has(name))
      if (gone.length === 0) return []
      return [
        {
          subject: { kind: 'storage' as const, id: storage.storage },
          params: { storage: storage.storage, nodes: joinSorted(gone) },
          evidence: [evidenceFrom(storageConfig, `nodes of ${storage.storage}`, storage.nodes)],
        },
      ]
    })
  },
})
