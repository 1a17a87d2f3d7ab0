import { join, normalize } from 'node:path'
import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig, type Rolldown } from 'vite'
import { modulesNeededBy } from './modules-needed.ts'
import { serviceWorker } from './service-worker-plugin.ts'

/** The household board is a page of its own. */
const pages = ['index.html', 'board.html']
const atFirst = new Set<string>()
const overview = modulesNeededBy(
  ['shell/Shell.tsx', 'pages/overview/OverviewPage.tsx', 'pages/findings/ProblemFixButton.tsx'].map((file) =>
    join(import.meta.dirname, 'src', file),
  ),
)

/** Whether a page loads this module at its start. */
function isImportedBy(page: string, id: string, context: Rolldown.ChunkingContext): boolean {
  const modules = new Set([id])
  for (const module of modules)
    for (const importer of context.getModuleInfo(module)?.importers ?? []) modules.add(importer)
  return [...modules].some((module) => module.endsWith(page))
}

export default defineConfig({
  plugins: [react(), tailwindcss(), serviceWorker()],
  // Pages come with the path that Steward has on its host; what they load finds the rest beside itself.
  experimental: { renderBuiltUrl: (_file, { hostType }) => (hostType === 'html' ? undefined : { relative: true }) },
  build: {
    manifest: true,
    license: { fileName: 'licences.md' },
    // Newer than light-dark() and the popover attribute: a lower target compiles light-dark() away.
    target: ['chrome123', 'edge123', 'firefox125', 'safari17.5'],
    // The strict policy allows data: only for images.
    assetsInlineLimit: 0,
    modulePreload: {
      // All of these browsers know it.
      polyfill: false,
      // Each route lists what to fetch with it: without what the first page has brought along.
      resolveDependencies(file, names, { hostType }) {
        if (hostType === 'js') return names.filter((name) => !atFirst.has(name))
        for (const name of [file, ...names]) atFirst.add(name)
        return names
      },
    },
    // All forms come together, with the first that is opened.
    chunkSizeWarningLimit: 500,
    rolldownOptions: {
      input: pages,
      output: {
        // The first page lists them all: names would be a third of what it says, and manifest.json has them.
        chunkFileNames: 'assets/[hash].js',
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [
            { name: 'react', test: /[\\/]node_modules[\\/](react|react-dom|scheduler)[\\/]|rolldown[\\/]runtime/ },
            // A page's first modules compress better as one file. The board loads none of the console's code.
            {
              name: (id, context) =>
                pages
                  .filter((page) => isImportedBy(page, id, context))
                  .join('+')
                  .replaceAll('.html', ''),
              tags: ['$initial'],
              // An entry starts its page when it is loaded, so it shares no file with modules that others import.
              test: /(?<![\\/]main)\.(m?js|tsx?)$/,
            },
            // The frame and the overview are one file, without the parts that only other pages use.
            { name: 'overview', test: (id) => overview.has(normalize(id)) },
            // Modules of most pages are in one file: dozens of requests for half a KiB each would take longer.
            // A dialog would bring 21 KiB of its library to every page.
            { name: 'parts', test: /[\\/]apps[\\/]web[\\/]src[\\/](?!.*Dialog)/, minShareCount: 10 },
          ],
        },
      },
    },
  },
  server: { proxy: { '/api': 'http://127.0.0.1:8088' } },
})
