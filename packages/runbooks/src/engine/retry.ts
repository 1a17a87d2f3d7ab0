import { say } from '../say.ts'
import type { Step } from '../step.ts'

export type Retry = Awaited<ReturnType<NonNullable<Step['retry']>>>

/**
 * PVE has killed such a worker before it began (pve-common: src/PVE/RESTEnvironment.pm, fork_worker). This does not hold
 * for a task that ends with the same error: it has run, and failed to start another one.
 */
export const retryOfRefusal = (words: string): Retry =>
  words.startsWith('got no worker upid') ? { says: say('engine.worker-lost'), afterSec: 0, times: 2 } : null
