import { lazy } from 'react'

export const LazyScreenView = lazy(async () => ({ default: (await import('./ScreenConsole.tsx')).ScreenView }))
