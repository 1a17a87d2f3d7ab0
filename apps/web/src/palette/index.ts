export { loadPalette, Palette } from './lazy-palette.ts'
