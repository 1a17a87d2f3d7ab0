import { stopped, task, vmConfig } from './samples.ts'
import type { Situation } from './situation.ts'

/** VM 101 is as a restore has left it that PVE called successful, but that its run could not verify. */
export const unprovenRestore = (config: Situation['config'] = {}): Situation => ({
  guest: stopped,
  config,
  'guest.lastTask': task('qmrestore'),
  'task.end': { outcome: 'ok', words: 'OK', warnings: 0 },
  'cluster.leftovers': [`qemu alder ${JSON.stringify({ ...vmConfig, ...config })} ${task('qmrestore').upid}`],
})
