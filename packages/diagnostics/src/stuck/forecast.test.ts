import { expect, test } from 'vitest'
import { guest } from '../testing/inputs.ts'
import { shutdownForecast, type ForecastInputs } from './forecast.ts'

const facts = (values: Partial<ForecastInputs> = {}): ForecastInputs => ({
  guest: guest(100),
  config: { agent: '1' },
  agentAnswers: true,
  ha: 'none',
  version: '9.2.11',
  ...values,
})

test('a guest whose agent answers shuts down', () => {
  expect(shutdownForecast(facts())).toMatchObject({ will: 'works', waitsSec: 60 })
})

test('if the agent does not answer, PVE tries ACPI since 8.4, and waited ten minutes before', () => {
  expect(shutdownForecast(facts({ agentAnswers: false }))).toMatchObject({
    will: 'may-hang',
    why: 'agent-silent',
    waitsSec: 63,
  })
  expect(shutdownForecast(facts({ agentAnswers: false, version: '8.2.4' }))).toMatchObject({
    why: 'agent-silent-old',
    waitsSec: 600,
  })
})

test('"startup: down=" replaces the default timeout', () => {
  expect(shutdownForecast(facts({ config: { startup: 'order=3,down=600' } })).waitsSec).toBe(600)
  expect(shutdownForecast(facts({ config: { startup: 'order=3,down=odd' } })).waitsSec).toBe(60)
})

test('a shutdown that PVE would refuse is reported in advance', () => {
  expect(shutdownForecast(facts({ guest: guest(100, { state: 'paused' }) })).why).toBe('paused')
  expect(shutdownForecast(facts({ guest: guest(100, { lock: 'backup' }) }))).toMatchObject({
    will: 'refused',
    params: { lock: 'backup' },
  })
  expect(shutdownForecast(facts({ guest: guest(100, { state: 'stopped' }) })).why).toBe('not-running')
})

test('HA always ends with a stop, a container may take twice its timeout, and missing input leads to "unknown"', () => {
  expect(shutdownForecast(facts({ ha: 'managed' })).will).toBe('forced')
  expect(shutdownForecast(facts({ guest: guest(100, { kind: 'lxc' }) })).waitsSec).toBe(120)
  expect(shutdownForecast(facts({ config: null })).will).toBe('unknown')
  expect(shutdownForecast(facts({ guest: guest(100, { state: 'unknown' }) })).will).toBe('unknown')
})

test('HA does not end with a stop if it has an error, is disarmed or has no manager', () => {
  expect(shutdownForecast(facts({ ha: 'error' }))).toMatchObject({ will: 'refused', why: 'ha-error' })
  expect(shutdownForecast(facts({ ha: 'dead' }))).toMatchObject({ will: 'may-hang', why: 'ha-dead', waitsSec: null })
  expect(shutdownForecast(facts({ ha: 'frozen' })).why).toBe('ha-frozen')
  expect(shutdownForecast(facts({ ha: null })).will).toBe('works')
})
