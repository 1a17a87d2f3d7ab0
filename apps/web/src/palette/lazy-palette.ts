import { lazy } from 'react'
import { withPageStrings } from '../messages/index.ts'

export const loadPalette = withPageStrings(() => import('./Palette.tsx'))
/** Loaded on demand, to keep it out of the initial bundle. */
export const Palette = lazy(() => loadPalette().then((module) => ({ default: module.Palette })))
