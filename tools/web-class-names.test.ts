import { globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const read = (path: string) => readFileSync(path, 'utf8')
const here = join(import.meta.dirname, '../apps/web/src/styles')
const fromWeb = createRequire(join(here, 'index.css'))
const { __unstable__loadDesignSystem: loadDesignSystem } = fromWeb('tailwindcss')

/** The theme removes Tailwind's defaults, and Tailwind silently ignores a class that needs one of them. */
test('every class in the source produces CSS', async () => {
  const tailwind = await loadDesignSystem(read(join(here, 'index.css')), {
    async loadStylesheet(id: string) {
      const path = id.startsWith('.') ? join(here, id) : fromWeb.resolve(id.replace(/^tailwindcss$/, '$&/index.css'))
      return { path, base: here, content: read(path) }
    },
  })
  const ownCss = globSync(join(here, '../**/*.css')).map(read).join()
  const isKnown = (name: string) =>
    /^(group|peer)(\/|$)/.test(name) || tailwind.candidatesToCss([name])[0] !== null || ownCss.includes(`.${name}`)
  const files = globSync(join(here, '../**/*.{ts,tsx}')).filter((file) => !/\.test\.|\/messages\//.test(file))
  const unknown = files.flatMap((file) =>
    [...read(file).matchAll(/(className=)?(['"])([^'"\n]+)\2/g)].flatMap(([, attribute, , text = '']) => {
      const names = text.trim().split(/\s+/)
      const known = names.filter(isKnown)
      // Other strings count as class lists if they contain a class that is not an ordinary word.
      const isClassList = attribute !== undefined || (names.length > 1 && known.some((name) => /[-:]/.test(name)))
      return isClassList ? names.filter((name) => !known.includes(name)).map((name) => `${name} in ${file}`) : []
    }),
  )
  expect(files.length).toBeGreaterThan(100)
  expect(unknown).toEqual([])
})
