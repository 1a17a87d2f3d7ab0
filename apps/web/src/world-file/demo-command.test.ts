import { expect, test } from 'vitest'
import { demoCommand } from './demo-command.ts'

test('an installed Steward opens a copy with its own command, a clone with its script', () => {
  expect(demoCommand('npm', 'a.json').command).toBe('steward demo --world a.json')
  expect(demoCommand('debian', 'a.json').command).toBe('steward demo --world a.json')
  for (const kind of ['clone', null] as const)
    expect(demoCommand(kind, 'a.json').command).toBe('npx -y pnpm@12 demo --world a.json')
})
