import type { RunRow } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { translateRunMessage } from '../../../runs/index.ts'

/** A run's title. Use it inside the provider of the run strings, because it is translated only once they are loaded. */
export function RunTitle({ run }: { run: RunRow }) {
  return translateRunMessage(useT(), run.title)
}
