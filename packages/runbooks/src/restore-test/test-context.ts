import type { TranslatableMessage } from '@steward/contracts'
import type { FileNow, GuestLocation, GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { output, type OutputLookup } from '../text.ts'
import type { CopyPlan } from './readings.ts'

export const copyVmid = output('allocate', 'vmid')
export const copyMark = output('allocate', 'mark')

/** One test, with functions that read its copy. */
export type Test = {
  original: GuestNow
  backup: FileNow
  plan: CopyPlan
  known: OutputLookup
  location(): GuestLocation
  /** The guest under the recorded VMID, but only if it is in the test pool and has this run's mark. */
  findCopy(pve: PveReader): Promise<GuestNow | null>
}

/** A VM, or a container whose privileges the test has changed, may stop for reasons that are not in the backup. */
export const stoppedMessage = ({ original, plan }: Test): TranslatableMessage =>
  say(original.kind === 'lxc' && !plan.isAltered ? 'restore-test.does-not-boot' : 'restore-test.stopped')

/** A test leaves 10 % free, and a file system may reserve 5 % for root. */
const fullFrom = 0.94

/** On a storage that has filled up, a container's restore loses data without an error, and the copy does not boot. */
export async function storageProblem(
  { original, plan }: { original: Pick<GuestNow, 'node'>; plan: Pick<CopyPlan, 'storage'> },
  pve: { safety: Pick<PveReader['safety'], 'usage'> },
): Promise<TranslatableMessage | null> {
  const storage = plan.storage ?? ''
  const filled = (await pve.safety.usage(original.node))?.get(storage)?.filled ?? 0
  return filled >= fullFrom ? say('restore-test.storage-full', { storage }) : null
}

export const whyStopped = async (test: Test, pve: PveReader): Promise<TranslatableMessage> =>
  (await storageProblem(test, pve)) ?? stoppedMessage(test)
