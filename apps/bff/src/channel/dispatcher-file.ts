import { renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dispatcherDigest, dispatcherScript } from './dispatcher.ts'

/** Writes the dispatcher into a directory for the simulator's `--dispatcher`, and returns its path. */
export function writeDispatcherFile(directory: string): string {
  const file = join(directory, `steward-dispatch-${dispatcherDigest.slice(0, 12)}.sh`)
  // Another process may be reading the same file.
  writeFileSync(`${file}.${process.pid}`, dispatcherScript)
  renameSync(`${file}.${process.pid}`, file)
  return file
}
