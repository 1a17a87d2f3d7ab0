import type { FindingRow } from '@steward/contracts'
import { SavePointsOn } from '../../runs/index.ts'
import { ChangedBefore } from '../../versions/index.ts'
import { goneNodeOf, useNetworkChange } from './use-network-change.ts'

const lacksSpace = /^storage-(filling|full-soon)$/

/** The object whose settings can cause the problem; null if no setting of PVE does. */
function aboutOf({ subject: { kind, id }, params: { storage } }: FindingRow): string | null {
  if (kind === 'guest' || kind === 'node') return `${kind}/${id.split('/')[0]}`
  if (kind === 'storage') return typeof storage === 'string' ? `storage/${storage}` : null
  return kind === 'steward' || kind === 'task' ? null : 'cluster'
}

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
