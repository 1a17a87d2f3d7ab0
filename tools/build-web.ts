import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { packWebFiles } from '../apps/bff/src/http/plugins/web-files.ts'
import { rebuildIfChanged } from './packaging/source-digest.ts'
import { buildWithoutWarnings } from './packaging/strict-build.ts'

/** Builds the web app if any of its sources has changed since the last build. */
const web = join(import.meta.dirname, '../apps/web')
const dist = join(web, 'dist')
/** The app's own files, the packages that it imports, and the versions of all dependencies. */
const sources = [
  'apps/web',
  'apps/bff/src/http/plugins/web-files.ts',
  'packages',
  'pnpm-lock.yaml',
  'tsconfig.base.json',
]
const quickBrotliQuality = 2

await rebuildIfChanged(dist, sources, async () => {
  await buildWithoutWarnings({ root: web })
  await buildWithoutWarnings({ root: web, configFile: join(web, 'vite.board.config.ts') })
  await packWebFiles(dist, join(dist, 'web.db'), quickBrotliQuality)
})

// The best compression takes twice as long as the build, and the fast tests do not need it.
if (!process.argv.includes('--quick')) {
  const markFolder = join(dist, '.compressed')
  await rebuildIfChanged(markFolder, sources, async () => {
    mkdirSync(markFolder, { recursive: true })
    await packWebFiles(dist, join(dist, 'web.db'))
  })
}
