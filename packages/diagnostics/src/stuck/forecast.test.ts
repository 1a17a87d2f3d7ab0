import { expect, test } from 'vitest'
import { guest } from '../testing/inputs.ts'
import { forecastShutdown, type ShutdownForecastInputs } from './forecast.ts'

const facts = (values: Partial<ShutdownForecastInputs> = {}): ShutdownForecastInputs => ({
  guest: guest(100),
  config: { agent: '1' },
  agentAnswers: true,
  ha: 'none',
  version: '9.2.11',
  ...values,
})

test('a guest whose agent answers shuts down', () => {
  expect(forecastShutdown(facts())).toMatchObject({ will: 'works', waitsSec: 60 })
})

test('if the agent does not answer, PVE tries ACPI since 8.4, and waited ten minutes before', () => {
  expect(forecastShutdown(facts({ agentAnswers: false }))).toMatchObject({
    will: 'may-hang',
    why: 'agent-silent',
    waitsSec: 63,
  })
  expect(forecastShutdown(facts({ agentAnswers: false, version: '8.2.4' }))).toMatchObject({
    why: 'agent-silent-old',
    waitsSec: 600,
  })
})

test('"startup: down=" replaces the default timeout', () => {
  expect(forecastShutdown(facts({ config: { startup: 'order=3,down=600' } })).waitsSec).toBe(600)
  expect(forecastShutdown(facts({ config: { startup: 'order=3,down=odd' } })).waitsSec).toBe(60)
})

test('a shutdown that PVE would refuse is reported in advance', () => {
  expect(forecastShutdown(facts({ guest: guest(100, { state: 'paused' }) })).why).toBe('paused')
  expect(forecastShutdown(facts({ guest: guest(100, { lock: 'backup' }) }))).toMatchObject({
    will: 'refused',
    params: { lock: 'backup' },
  })
  expect(forecastShutdown(facts({ guest: guest(100, { state: 'stopped' }) })).why).toBe('not-running')
})

test('HA always ends with a stop, a container may take twice its timeout, and missing input leads to "unknown"', () => {
  expect(forecastShutdown(facts({ ha: 'managed' })).will).toBe('forced')
  expect(forecastShutdown(facts({ guest: guest(100, { kind: 'lxc' }) })).waitsSec).toBe(120)
  expect(forecastShutdown(facts({ config: null })).will).toBe('unknown')
  expect(forecastShutdown(facts({ guest: guest(100, { state: 'unknown' }) })).will).toBe('unknown')
})

test('HA does not end with a stop if it has an error, is disarmed or has no manager', () => {
  expect(forecastShutdown(facts({ ha: 'error' }))).toMatchObject({ will: 'refused', why: 'ha-error' })
  expect(forecastShutdown(facts({ ha: 'dead' }))).toMatchObject({ will: 'may-hang', why: 'ha-dead', waitsSec: null })
  expect(forecastShutdown(facts({ ha: 'frozen' })).why).toBe('ha-frozen')
  expect(forecastShutdown(facts({ ha: null })).will).toBe('works')
})

test('a crashed VM will not react to a shutdown', () => {
  expect(forecastShutdown(facts({ guest: guest(100, { state: 'guest-panicked' }) })).why).toBe('crashed')
})
