import type { PlannedStep } from '@steward/contracts'

type Change = PlannedStep['change'][number]

const listOf = ({ what }: Change) => what.replace(/\/\d+$/, '')

/** Leaves out the states in between, as of a firewall rule that is added disabled, moved and then enabled. */
export function netChanges(changes: readonly Change[]): Change[] {
  const net: Change[] = []
  for (const change of changes) {
    const last = net.at(-1)
    const continues = last && last.to !== null && last.to === change.from && listOf(last) === listOf(change)
    if (continues) net.splice(-1, 1, { ...change, from: last.from })
    else net.push(change)
  }
  return net
}
