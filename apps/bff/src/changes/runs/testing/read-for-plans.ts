import type { ReadingsSource } from '../../../pve/readers/cluster-poller.ts'
import { readClusterOnce, type ReadOnceDeps } from '../../../pve/readers/read-once.ts'
import type { ReadingName } from '../../../pve/readers/reading-definitions.ts'

/** Only the rules use these. */
const ofRules: readonly ReadingName[] = [
  'nodeStatus',
  'nodeServices',
  'nodeJournals',
  'nodeRepositories',
  'nodeSubscription',
  'nodeCertificates',
  'nodeDns',
  'nodePackages',
  'nodeQemu',
  'nodeAttachments',
  'cloudInit',
  'agents',
]

/** Reads a cluster with fewer requests than a diagnosis needs. A plan that uses one of the missing readings fails. */
export async function readClusterForPlans(deps: ReadOnceDeps): Promise<ReadingsSource> {
  const source = await readClusterOnce({ ...deps, skipped: [...ofRules, 'taskLogs', 'failedStarts'] })
  const refuse = (name: string) => () => {
    throw new Error(`${name} was not read for this plan`)
  }
  for (const name of ofRules) Object.defineProperty(source.gathered().inputs, name, { get: refuse(name) })
  Object.defineProperty(source.gathered(), 'failedTasks', { get: refuse('failedTasks') })
  return source
}
