import { lazy } from 'react'

export const CommandTerminal = lazy(async () => ({ default: (await import('./CommandTerminal.tsx')).CommandTerminal }))
