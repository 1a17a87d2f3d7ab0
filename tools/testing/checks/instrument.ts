import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { findSites, type Site } from './sites.ts'

/** Wraps each site of a file in a call to `trace.ts`. Lines keep their numbers. */
function instrument(text: string, sites: readonly Site[]): string {
  const insertions = sites
    .flatMap(({ kind, id, start, end }) => [
      { at: start, code: `checkTrace.${kind}(${JSON.stringify(id)}, ` },
      { at: end, code: ')' },
    ])
    .toSorted((a, b) => b.at - a.at)
  const wrapped = insertions.reduce((result, { at, code }) => result.slice(0, at) + code + result.slice(at), text)
  return `${wrapped}\nimport * as checkTrace from ${JSON.stringify(new URL('trace.ts', import.meta.url).href)}\n`
}

let isTracing = false

/** Instruments the checks and guards under `root` that Node's own loader imports from now on. */
export function traceChecks(root: string): void {
  if (isTracing) return
  isTracing = true
  const sitesByUrl = Map.groupBy(findSites(root), ({ file }) => pathToFileURL(join(root, file)).href)
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context)
      const sites = sitesByUrl.get(url)
      if (!sites) return loaded
      const text = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source)
      return { ...loaded, source: instrument(text, sites) }
    },
  })
}
