import { afterAll, beforeAll, expect } from 'vitest'
import { pveValidationMethods } from '@steward/pve-client'
import { resourceSources } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { acquireSimulatorWithSsh } from '../../../testing/acquire-simulator.ts'
import type { HarnessCase } from './harness-rig.ts'

export const withNames = <Case extends HarnessCase>(cases: readonly Case[]): (readonly [string, Case])[] =>
  cases.map((one) => [`${one.runbook} ${JSON.stringify(one.input)} in ${one.scenario}`, one])

/** Uses one simulator for all trials of a test file, and checks in the end which calls it has received. */
export function useHarnessSimulator(): () => Simulator {
  let simulator: Simulator
  beforeAll(async () => {
    simulator = await acquireSimulatorWithSsh(['--scenario', 'healthy'])
  })
  afterAll(async () => {
    const { byCall } = await simulator.ask<{ byCall: Record<string, number> }>('/requests')
    await simulator.stop()
    const writes = Object.keys(byCall).filter((call) => !call.startsWith('GET '))
    // PVE's code was read for each of these calls to find checks beyond its schema (docs/generated/pve-calls.md).
    expect(writes.filter((call) => !(call in pveValidationMethods || call in resourceSources))).toEqual([])
  })
  return () => simulator
}
