import { confirmRun, followRun } from './run-host-state.ts'
import type { RunRequest } from './run-request.ts'
import { startIfHarmless } from './use-run-here.ts'

/** A harmless run takes one press. All others open their plan in a dialog. */
export async function startOrConfirm(cluster: string, wanted: RunRequest, title: string): Promise<void> {
  // The dialog plans it again, and shows the error or the run that has started in spite of it.
  const id = await startIfHarmless(cluster, wanted).catch(() => null)
  if (id === null) confirmRun(cluster, wanted, title)
  else followRun(cluster, id)
}
