import { expect, test } from 'vitest'
import { nodeDirectoryRemove } from './remove-directory.ts'

test('an empty directory that cannot be listed is removed by hand, once its node does not answer', () => {
  const unseen = { isMember: false, quorate: true, folder: null, keys: null, left: [] }
  const look = (life: 'silent' | 'answers') => nodeDirectoryRemove.checks({ node: 'walnut' }, { ...unseen, life })
  expect(look('silent')).toMatchObject([{ level: 'block', command: 'rm -r /etc/pve/nodes/walnut' }])
  expect(look('answers')).toMatchObject([{ id: 'off', level: 'block' }])
  expect(look('answers')[0]).not.toHaveProperty('command')
})
