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

/** At least one world for each runbook in which it can be carried out, and more if its steps differ. */
export const cases: readonly HarnessCase[] = [
  ...resources.flatMap(casesOf),
  ...accessCases,
  ...firewallCases,
  ...guestCases,
  ...hardwareCases,
  ...settingCases,
  ...storageCases,
  ...diskCases,
  ...copyCases,
  ...restoreTestCases,
  ...guestUpdateCases,
  ...applicationCases,
  ...newGuestCases,
  ...nodeCases,
  ...clusterCases,
  ...rebuildCases,
  ...haCases,
  ...remedyCases,
]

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
