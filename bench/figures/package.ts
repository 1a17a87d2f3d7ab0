import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeProgramDirectory } from '../../tools/program-folder.ts'
import { resultWithMaximum, type Benchmark } from '../result.ts'

/** Counts the files in the Debian package, excluding Node's. The npm package has the same files without SQLite. */
export const packageFileCountBenchmark: Benchmark = {
  figures: ['package.files'],
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'steward-files-'))
    writeProgramDirectory(folder)
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    rmSync(folder, { recursive: true })
    return [resultWithMaximum('package.files', files.length, 100, 'files')]
  },
}
