import { confirmRun, expectRun, followRun } from './run-host-state.ts'
import type { RunRequest } from './run-request.ts'
import { startIfHarmless } from './use-inline-run.ts'

/** A harmless run takes one press. All others open their plan in a dialog. */
export async function startOrConfirm(cluster: string, runRequest: RunRequest, title: string): Promise<void> {
  expectRun()
  // The dialog plans it again, and shows the error or the run that has started in spite of it.
  const id = await startIfHarmless(cluster, runRequest).catch(() => null)
  if (id === null) confirmRun(cluster, runRequest, title)
  else followRun(cluster, id)
}
