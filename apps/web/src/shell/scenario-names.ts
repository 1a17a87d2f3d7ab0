import type { T } from '../messages/index.ts'

const known = [
  'home-lab',
  'healthy',
  'first-installation',
  'zfs-at-home',
  'two-nodes',
  'small-firm',
  'upgraded',
  'broken-everything',
  'neglected',
  'worn',
  'single-node',
  'two-nodes-one-down',
  'half-repaired',
  'three-nodes-one-dead',
  'maintenance',
  'split',
  'ghost-node',
  'hung-shutdown',
  'stale-locks',
  'dead-storage',
  'poor-token',
  'joinable',
  'large',
] as const
/** The display name of a demo scenario. An unknown one is shown by its id. */
export function scenarioLabel(t: T, scenario: string): string {
  const found = known.find((name) => name === scenario)
  return found ? t(`shell:scenario-${found}`) : scenario
}
