import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Names that users and programs use of the release in this directory. */
export function publicNamesOfRelease(directory: string): Record<'scripts' | 'variables' | 'pages' | 'flags', string[]> {
  const read = (file: string) => readFileSync(join(directory, file), 'utf8')
  const all = (text: string, sought: RegExp) => [...new Set([...text.matchAll(sought)].map(([, name = '']) => name))]
  const scriptsOf = (file: string) => Object.keys(JSON.parse(read(file)).scripts).map((name) => `${file} ${name}`)
  const web = readdirSync(join(directory, 'apps/web/src'), { recursive: true, encoding: 'utf8' })
  const routers = web.filter((file) => /(^|\/)router\.tsx?$/.test(file))
  return {
    scripts: ['package.json', 'apps/web/package.json'].flatMap(scriptsOf),
    variables: all(read('apps/bff/src/config.ts'), /'(STEWARD_[A-Z_]+)'\]/g),
    // A route with an optional last segment also has the address without it.
    pages: all(
      routers.map((file) => read(`apps/web/src/${file}`)).join('\n'),
      /(?:\bpath: |[pP]age\(\s*)'([^']+)'/g,
    ).flatMap((path) => [...new Set([path, path.replace(/\/\{-\$\w+\}$/, '')])]),
    flags: all(read('packages/pve-simulator/src/options.ts'), /^ {2}(--[a-z-]+)/gm),
  }
}
