import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

/** Replaces `--theme-colours: light` (or `dark`) in a style sheet with that half of the colours in `theme.css`. */
export function themeColours(): Plugin {
  return {
    name: 'steward-theme-colours',
    enforce: 'pre',
    transform: {
      filter: { id: /\.css$/, code: '--theme-colours' },
      handler(css) {
        const theme = readFileSync(new URL('src/styles/theme.css', import.meta.url), 'utf8')
        const colours = [...theme.matchAll(/(--color-[\w-]+): light-dark\((.+?\)), (.+?\))\);/g)]
        return css.replaceAll(/--theme-colours: (light|dark);/g, (_, scheme) =>
          colours.map(([, name, light, dark]) => `${name}: ${scheme === 'light' ? light : dark};`).join(' '),
        )
      },
    },
  }
}
