import type { ManualStep, RunReply } from '@steward/contracts'
import { useState } from 'react'

type Shown = { manual: ManualStep | null; onRunning: (isRunning: boolean) => void }

/**
 * The manual step to show. It stays until its command has ended, even if the run has already seen the effect: closing
 * the terminal would interrupt the command.
 */
export function useManualStep(run: Pick<RunReply, 'manual'> | undefined): Shown {
  const [running, setRunning] = useState<ManualStep | null>(null)
  const manual = running ?? run?.manual ?? null
  return { manual, onRunning: (isRunning) => setRunning(isRunning ? manual : null) }
}
