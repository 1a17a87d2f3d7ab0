import { resources, toEdits, withEdits, type Resource } from '@steward/runbooks'
import { accessCases } from './harness-cases/access.ts'
import { applicationCases } from './harness-cases/applications.ts'
import { clusterCases } from './harness-cases/cluster.ts'
import { copyCases } from './harness-cases/copies.ts'
import { diskCases } from './harness-cases/disks.ts'
import { guestUpdateCases } from './harness-cases/guest-updates.ts'
import { firewallCases } from './harness-cases/firewall.ts'
import { guestCases } from './harness-cases/guests.ts'
import { hardwareCases } from './harness-cases/hardware.ts'
import { newGuestCases } from './harness-cases/new-guests.ts'
import { nodeCases } from './harness-cases/nodes.ts'
import { haCases } from './harness-cases/ha.ts'
import { rebuildCases } from './harness-cases/rebuild.ts'
import { remedyCases } from './harness-cases/remedies.ts'
import { restoreTestCases } from './harness-cases/restore-tests.ts'
import { settingCases } from './harness-cases/settings.ts'
import { storageCases } from './harness-cases/storages.ts'
import type { HarnessCase } from './harness-rig.ts'

/**
 * At least one world for each runbook in which it can be carried out, and more if its steps differ. Each group has a test
 * file in `harness-groups`, so that they run in parallel.
 */
export const caseGroups = {
  settings: [
    ...resources.flatMap(casesOf),
    ...accessCases,
    ...firewallCases,
    ...settingCases,
    ...storageCases,
    ...diskCases,
    ...haCases,
    ...remedyCases,
  ],
  guests: [
    ...guestCases,
    ...hardwareCases,
    ...copyCases,
    ...restoreTestCases,
    ...guestUpdateCases,
    ...applicationCases,
    ...newGuestCases,
  ],
  nodes: [...nodeCases, ...clusterCases, ...rebuildCases],
} satisfies Record<string, readonly HarnessCase[]>

export const cases: readonly HarnessCase[] = Object.values(caseGroups).flat()

function casesOf({ kind, path, form, examples }: Resource): HarnessCase[] {
  if (!examples) return []
  const { scenario, inputs } = examples
  const firstCall = { method: 'POST', path, args: withEdits(null, toEdits(inputs[`${kind}-create`] ?? {})) } as const
  return Object.entries(inputs).map(([runbook, input]) => ({
    runbook,
    scenario,
    input,
    ...(form && runbook !== `${kind}-create` && { firstCall }),
  }))
}
