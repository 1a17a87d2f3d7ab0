import { rules } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { findings } from '../../messages/en/startup/findings.ts'

test('each reading that a rule may lack has a translation', () => {
  const said: Record<string, string> = { ...findings }
  const needed = new Set<string>(rules.flatMap((rule) => rule.needs))
  expect([...needed].filter((inputName) => !said[`part-${inputName}`])).toEqual([])
})
