import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeProgramDirectory } from '../../tools/program-folder.ts'
import { resultWithMaximum, type Benchmark } from '../result.ts'

/** Reports the installed size of the Debian package's program, excluding Node. Scripts may still ask for the count. */
export const packageSizeBenchmark: Benchmark = {
  figures: ['package.size-mib', 'package.files'],
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'steward-files-'))
    writeProgramDirectory(folder)
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
    const bytes = files.reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0)
    rmSync(folder, { recursive: true })
    return [
      resultWithMaximum('package.size-mib', bytes / 1024 ** 2, null, 'MiB'),
      resultWithMaximum('package.files', files.length, null, 'files'),
    ]
  },
}
