import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: {
    root: join(import.meta.dirname, '../..'),
    include: ['tools/mutation/run-area.ts'],
    experimental: { viteModuleRunner: false, nodeLoader: false },
    reporters: ['minimal'],
    disableConsoleIntercept: true,
    // A test that fails without a mutant would seem to detect all of them.
    bail: 1,
    testTimeout: 30_000,
  },
})
