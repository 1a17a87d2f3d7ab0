import type { ByRunbook } from '@steward/contracts'
import type { ComponentType } from 'react'
import { StartAfterStop } from '../force-stop/StartAfterStop.tsx'
import type { RunRequest } from '../run-request.ts'

type Props = { runRequest: RunRequest; onChange: (runRequest: RunRequest) => void }

/** The choices that single runbooks add above the button of a plan's dialog. */
export const dialogChoices: ByRunbook<ComponentType<Props>> = {
  'guest-rescue': StartAfterStop,
}
