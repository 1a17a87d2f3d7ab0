import { expect, test } from 'vitest'
import { netChanges } from './net-changes.ts'

test('steps that change one entry are one line, and other settings keep theirs', () => {
  const others = [
    { what: 'onboot', from: '0', to: '1' },
    { what: 'kvm', from: '1', to: '0' },
  ]
  const rule = [
    { what: 'rules/0', from: null, to: '|IN ACCEPT' },
    { what: 'rules/2', from: '|IN ACCEPT', to: 'IN ACCEPT' },
  ]
  expect(netChanges([...rule, ...others])).toEqual([{ what: 'rules/2', from: null, to: 'IN ACCEPT' }, ...others])
})
