import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { cloudInitVmsOf, customSnippetsOf } from '../../helpers/cloud-init.ts'
import { guestMatch, hasSeveralNodes, isLocalStorage } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'

const storageOf = (volume: string) => (volume.includes(':') ? (volume.split(':')[0] ?? null) : null)

/** PVE reads a cloud-init snippet at every start, so the guest only starts on a node that has the file. */
export const cloudInitSnippetLocal = defineRule({
  id: 'cloud-init-snippet-local',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['cloud-init'],
  needs: ['guests', 'guestConfigs', 'nodes', 'storages'],
  fix: 'share-snippets',
  repairs: { manual: 'PVE has no call that copies a snippet' },
  check: (facts) => {
    if (!hasSeveralNodes(facts.nodes)) return []
    return cloudInitVmsOf(facts).flatMap((item) => {
      const local = Object.values(customSnippetsOf(item.config)).flatMap((volume) => {
        const storage = storageOf(volume)
        return storage !== null && isLocalStorage(facts.storages, item.guest, storage) ? [storage] : []
      })
      if (local.length === 0) return []
      const storages = [...new Set(local)]
      return [
        guestMatch(item, ['cicustom'], {
          params: { node: item.guest.node, storages: joinSorted(storages) },
          evidence: storages.map((storage) => evidenceFrom(facts.storages, `${storage} shared`, false)),
        }),
      ]
    })
  },
})
