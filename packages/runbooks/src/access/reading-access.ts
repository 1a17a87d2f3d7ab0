import * as z from 'zod'
import { block, listChecks, say } from '../resource/index.ts'
import { defineAccessRunbook } from './define-access-runbook.ts'
import { changeTo, noAccess, permissionId, userOf, withChanges, type AccessChange } from './model/config.ts'
import { relevantOn } from './model/describe.ts'
import { decidingEntries, privilegesOf } from './model/evaluate.ts'

const needed = ['Sys.Audit', 'VM.Audit', 'Datastore.Audit']

/** The token is not part of the input, so that no link can grant anything to another account. */
export const readingAccess = defineAccessRunbook<object>({
  id: 'reading-access',
  input: z.object({}).describe('Let Steward’s reading token see all nodes, guests and storages'),
  traits: { grantsReading: true },
  subject: () => ({ kind: 'cluster', id: 'acl /' }),
  title: () => say('access.reading-title'),
  async propose(_, config, pve) {
    const token = await pve.cluster.readingToken()
    if (token === null) return { changes: [], checks: [block('token', say('access.no-reading-token'))] }
    const nodes = (await pve.cluster.nodes()).map(({ name }) => `/nodes/${name}`).toSorted()
    const changes: AccessChange[] = []
    for (const holder of [userOf(token), token])
      for (const path of ['/', '/vms', '/storage', '/nodes', ...nodes]) {
        const granted = withChanges(config, changes)
        if (relevantOn(path, needed).every((name) => privilegesOf(granted, holder, path).has(name))) continue
        // Somebody has set this on purpose.
        const denial = decidingEntries(granted, holder, path).find(({ role }) => role === noAccess)
        if (denial) return { changes: [], checks: listChecks(block('denied', say('access.why-denied', denial))) }
        changes.push(
          changeTo(config, 'permission', permissionId({ holder, path, role: 'PVEAuditor' }), { propagate: '1' }),
        )
      }
    return { changes, checks: [] }
  },
  stepOptions: () => ({ undo: { notPossible: say('access.reading-no-undo') } }),
  permissions: [
    { privilege: 'Permissions.Modify', on: '/' },
    { privilege: 'Sys.Audit', on: '/access' },
  ],
})
