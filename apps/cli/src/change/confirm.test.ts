import { expect, test } from 'vitest'
import { nameToConfirm } from './confirm.ts'

test('a batch that deletes guests is confirmed by their names, not by their number', () => {
  const guests = [
    { vmid: 101, name: 'wiki' },
    { vmid: 102, name: 'mail' },
  ]
  const plan = {
    subject: { kind: 'bulk' },
    confirm: '2',
    title: {},
    impact: { data: 'lost' },
    effects: guests.map(({ vmid }) => ({ kind: 'deletes-disks', id: String(vmid) })),
    steps: guests.map((params) => ({ title: { params }, act: { kind: 'look' } })),
  }
  expect(nameToConfirm(plan as never, 'home')).toBe('wiki,mail')
})
