import { page, plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/** Without permissions, PVE returns empty lists instead of an error; but every node has at least one storage. */
export const readingAccountSeesNothing = defineRule({
  id: 'reading-account-sees-nothing',
  area: 'access',
  severity: 'warning',
  causedBy: ['access'],
  needs: ['nodes', 'guests', 'storages'],
  lasting: false,
  fix: 'grant-reading',
  repairs: [plan('give-read-access', 'reading-access', () => ({})), page('check-permissions', 'permissions')],
  check: ({ nodes, guests, storages }) => {
    if (nodes.value.length === 0 || guests.value.length > 0 || storages.value.length > 0) return []
    return [
      {
        subject: { kind: 'steward', id: 'reading-account' },
        params: { nodes: nodes.value.length },
        evidence: [
          evidenceFrom(nodes, 'nodes', nodes.value.length),
          evidenceFrom(guests, 'guests', 0),
          evidenceFrom(storages, 'storages', 0),
        ],
        explains: [{ kind: 'steward', id: 'tasks' }],
      },
    ]
  },
})
