import { lazy } from 'react'
import { withPageTexts } from '../messages/index.ts'

export const loadPalette = withPageTexts(() => import('./Palette.tsx'))
/** Loaded on demand, to keep it out of the initial bundle. */
export const Palette = lazy(() => loadPalette().then((module) => ({ default: module.Palette })))
