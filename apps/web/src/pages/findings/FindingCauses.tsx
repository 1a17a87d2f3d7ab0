import type { FindingRow } from '@steward/contracts'
import { SavePointsOn } from '../../runs/index.ts'
import { ChangedBefore } from '../../versions/index.ts'
import { aboutOf } from './about.ts'
import { goneNodeOf, useNetworkChange } from './use-network-change.ts'

const lacksSpace = /^storage-(filling|full-soon)$/

/** Changes of settings shortly before the problem, and save points that take space on its storage. */
export function FindingCauses({ row }: { row: FindingRow }) {
  const about = aboutOf(row)
  const { storage } = row.params
  // That change is named above, and earlier ones would only distract from it.
  const applied = useNetworkChange(goneNodeOf(row))
  return (
    <>
      {about !== null && !applied && <ChangedBefore about={about} since={row.since} />}
      {lacksSpace.test(row.rule) && typeof storage === 'string' && <SavePointsOn storage={storage} />}
    </>
  )
}
