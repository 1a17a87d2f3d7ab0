import type { RunRow } from '@steward/contracts'
import { useT } from '../../../messages/index.ts'
import { sayRun } from '../../../runs/index.ts'

/** For use inside `RunTexts`: the title is only looked up once they are loaded. */
export function RunTitle({ run }: { run: RunRow }) {
  return sayRun(useT(), run.title)
}
