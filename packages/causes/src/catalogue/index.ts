import type { CauseDefinition } from '../define-cause.ts'
import { guestSettings } from './guest-settings.ts'

export const catalogue: readonly CauseDefinition[] = [...guestSettings]
