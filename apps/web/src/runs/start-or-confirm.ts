import { confirmRun, followRun } from './run-host-state.ts'
import { startIfHarmless } from './use-run-here.ts'
import type { Wanted } from './wanted.ts'

/** A harmless run takes one press. All others open their plan in a dialog. */
export async function startOrConfirm(cluster: string, wanted: Wanted, title: string): Promise<void> {
  // The dialog plans it again, and shows the error or the run that has started in spite of it.
  const id = await startIfHarmless(cluster, wanted).catch(() => null)
  if (id === null) confirmRun(cluster, wanted, title)
  else followRun(cluster, id)
}
