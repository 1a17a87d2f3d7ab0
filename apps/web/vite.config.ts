import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { serviceWorker } from './service-worker-plugin.ts'

const atFirst = new Set<string>()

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
      // The household board is a page of its own, without the console's code.
      input: ['index.html', 'board.html'],
      output: {
        // The first page lists them all: names would be a third of what it says, and manifest.json has them.
        chunkFileNames: 'assets/[hash].js',
        codeSplitting: {
          includeDependenciesRecursively: false,
          // Small files that every page needs compress better as one. Those that the board also needs are separate.
          groups: [
            { name: 'react', test: /[\\/]node_modules[\\/](react|react-dom|scheduler)[\\/]|rolldown[\\/]runtime/ },
            {
              name: 'client',
              test: /[\\/]api[\\/](client|own-path|page-cache)\.ts$|contracts[\\/]src[\\/](routes|errors)\.ts$|packages[\\/]messages[\\/]src[\\/]index\.ts$|preload-helper/,
            },
            {
              name: 'router',
              // Lists of queries come with the pages that ask them.
              test: /[\\/]node_modules[\\/](@tanstack[\\/](?!.*(virtual|[qQ]ueries|[iI]nfiniteQuery(?!Behavior)))|use-sync-external-store)/,
            },
            {
              name: 'base',
              test: /[\\/]src[\\/](ui|messages|routes|api|facts|shell)[\\/](Button|Icon|LocaleProvider|Mark|Quote|PageHead|Failed|cx|load-texts|clean-text|paths|query|use-session|clock|newest-facts|cluster-context|PageBroken|search|RootLayout|read-session|HatchPattern|last-place|KnownCluster|read-ahead)\.tsx?$|web[\\/]src[\\/]router\.tsx$/,
            },
            // Modules of most pages are in one file: dozens of requests for half a KiB each would take longer.
            // A dialog would bring 21 KiB of its library to every page.
            { name: 'parts', test: /[\\/](apps[\\/]web[\\/]src|packages)[\\/](?!.*Dialog)/, minShareCount: 10 },
            // Small modules that the overview shares with a few pages: each file's imports would be larger than its code.
            {
              name: 'lists',
              test: /web[\\/]src[\\/].*[\\/](storage-room|guest-counts|task-guests|state-word|own-findings|problems|FindingMark|FindingFrame|OwnTasksNote|RunsNow|Readouts)\.tsx?$/,
            },
          ],
        },
      },
    },
  },
  server: { proxy: { '/api': 'http://127.0.0.1:8088' } },
})
