import { tmpdir } from 'node:os'
import { acquireSimulator } from '@steward/testing/open-simulator'
import type { Simulator } from '@steward/testing/start-simulator'
import { writeDispatcherFile } from '../channel/dispatcher-file.ts'

const dispatcher = writeDispatcherFile(tmpdir())

/** All worlds of the server's tests have SSH servers, because a worker would need a further process for those without. */
export const acquireSimulatorWithSsh = (args: readonly string[]): Promise<Simulator> =>
  acquireSimulator([...args, '--dispatcher', dispatcher])
