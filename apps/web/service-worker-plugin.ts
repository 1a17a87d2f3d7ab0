import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

const source = readFileSync(fileURLToPath(new URL('service-worker.js', import.meta.url)), 'utf8')

/**
 * Writes a page's worker beside the build: the worker's source with the list of files that make the page stand without network.
 * The console's brings all of its pages, the household board's only the board.
 */
export function serviceWorker(page: 'console' | 'board'): Plugin {
  return {
    name: 'steward-service-worker',
    apply: 'build',
    // Vite takes empty files out at the end; a single one that is missing would keep the worker from being installed.
    enforce: 'post',
    generateBundle(_options, bundle) {
      const files = Object.keys(bundle).filter((name) => /\.(js|css)$/.test(name))
      const isBoard = page === 'board'
      const shell = [...(isBoard ? ['board'] : ['./', 'theme.js']), 'favicon.svg', ...files]
      const hash = createHash('sha256').update(shell.join()).digest('hex').slice(0, 12)
      const filled = source
        .replace("'%VERSION%'", JSON.stringify(isBoard ? `board-${hash}` : hash))
        .replace("'%SHELL%'", JSON.stringify(shell))
        .replace("'%IS_BOARD%'", String(isBoard))
      this.emitFile({ type: 'asset', fileName: isBoard ? 'sw-board.js' : 'sw.js', source: filled })
    },
  }
}
