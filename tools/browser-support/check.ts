import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { oldestBrowsers } from '../../apps/web/browsers.ts'
import { exceptions } from './exceptions.ts'
import { unsupportedInScript } from './scripts.ts'
import { unsupportedInStyles } from './styles.ts'

/** Checks the built web app, with its libraries, against the oldest browsers that each page supports. */
const dist = join(import.meta.dirname, '../../apps/web/dist')
const boardFiles = globSync(['assets/board-*.{js,css}', 'sw-board.js'], { cwd: dist })
const consoleFiles = globSync('**/*.{js,css}', { cwd: dist }).filter((file) => !boardFiles.includes(file))

/** An exception for a CSS property covers its values. */
const covers = (exception: string, feature: string): boolean =>
  feature === exception || feature.startsWith(`${exception}: `)

function errorsOf(page: keyof typeof oldestBrowsers, files: readonly string[], edition: 2019 | 2023): string[] {
  const browsers = oldestBrowsers[page]
  const uses = files.flatMap((file) => {
    const code = readFileSync(join(dist, file), 'utf8')
    const features = file.endsWith('.css')
      ? unsupportedInStyles(code, browsers)
      : unsupportedInScript(code, browsers, file === 'theme.js' ? 5 : edition)
    return features.map((feature) => ({ file, feature }))
  })
  const allowed = Object.values(exceptions[page]).flat()
  return [
    ...uses
      .filter(({ feature }) => !allowed.some((name) => covers(name, feature)))
      .map(({ file, feature }) => `${page}: ${feature} in ${file}`),
    ...allowed
      .filter((name) => !uses.some(({ feature }) => covers(name, feature)))
      .map((name) => `${page}: the exception for ${name} is unused`),
  ]
}

const errors = [...errorsOf('board', boardFiles, 2019), ...errorsOf('console', consoleFiles, 2023)]
if (errors.length === 0)
  console.log(`${boardFiles.length + consoleFiles.length} built files suit their oldest browsers.`)
else {
  console.error(
    `${errors.join('\n')}\n\nAvoid what the browsers in apps/web/browsers.ts lack, or give the reason in tools/browser-support/exceptions.ts.`,
  )
  process.exitCode = 1
}
