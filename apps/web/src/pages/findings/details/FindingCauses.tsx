import { ruleTraitsOf, type FindingRow } from '@steward/contracts'
import { SavePointsOnStorage } from '../../../runs/index.ts'
import { PrecedingChanges } from '../../../versions/index.ts'
import { settingsSubjectOf } from '../settings-subject.ts'
import { unreachableNodeOf, useNetworkChange } from '../network-change/use-network-change.ts'

/** Changes of settings shortly before the problem, and save points that take space on its storage. */
export function FindingCauses({ row }: { row: FindingRow }) {
  const about = settingsSubjectOf(row)
  const { storage } = row.params
  // That change is named above, and earlier ones would only distract from it.
  const applied = useNetworkChange(unreachableNodeOf(row))
  return (
    <>
      {about !== null && !applied && <PrecedingChanges about={about} rule={row.rule} since={row.since} />}
      {ruleTraitsOf(row.rule).metric === 'storage' && typeof storage === 'string' && (
        <SavePointsOnStorage storage={storage} />
      )}
    </>
  )
}
