import { homeLab } from './home-lab.ts'
import type { Scenario } from './scenario.ts'

/**
 * The home lab with a read token that is privilege-separated and has no permissions: every response is 200 with a short
 * list.
 */
export const unprivilegedTokenScenario: Scenario = (flags) => {
  const world = homeLab(flags)
  return { ...world, access: { ...world.access, poorReadingToken: true } }
}
