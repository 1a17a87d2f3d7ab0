import { expect, test } from 'vitest'
import { testFinding } from '../../cluster/testing/world.ts'
import { healthLayers } from './layers.ts'
import { areaVerdictOf } from './verdict.ts'

const lost = testFinding('quorum-lost', { area: 'quorum', severity: 'critical' })
const offline = testFinding('node-offline', { area: 'node', severity: 'critical', under: lost.id })

test.each([
  ['there is only a notice', { findings: [{ ...lost, severity: 'notice' as const }] }, 'fine fine fine'],
  ['lost quorum explains an offline node', { findings: [lost, offline] }, 'problem problem fine'],
  ['backups cannot be checked', { unchecked: [{ area: 'backup' }] }, 'fine fine unchecked'],
  ['the first checks run', { unchecked: null }, 'checking checking checking'],
  ['the data is old', { isStale: true, findings: [lost] }, 'outdated problem outdated'],
])('the verdicts of compute, network and storage when %s', (_, given, states) => {
  const known = { findings: [], unchecked: [], isStale: false, now: 0, ...given }
  expect(healthLayers.map((layer) => areaVerdictOf(layer, known).state).join(' ')).toBe(states)
})
