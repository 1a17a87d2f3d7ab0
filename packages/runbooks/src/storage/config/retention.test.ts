import { expect, test } from 'vitest'
import { readerFor } from '../../testing/situation.ts'
import { shorterRetention } from './retention.ts'

const keeps = (rules: string) => ({ 'prune-backups': rules })
const [two, three] = [keeps('keep-last=2'), keeps('keep-last=3')]

test.each([
  ['storage', three, two, 'keep-last=2'],
  ['storage', two, three, undefined],
  ['storage', two, two, undefined],
  ['storage', {}, two, 'keep-last=2'],
  ['storage', two, {}, undefined],
  ['storage', two, keeps('keep-all=1'), undefined],
  ['storage', keeps('keep-last=2,keep-yearly=1'), three, 'keep-last=3'],
  ['job', two, {}, 'keep-last=1'],
  ['job', {}, two, undefined],
  ['job', null, two, 'keep-last=2'],
  ['job', two, null, undefined],
  ['job', { ...two, storage: 'nas' }, { ...two, storage: 'vault' }, 'keep-last=2'],
] as const)('reverting a %s from %j to %j shortens retention to %s', async (kind, now, former, shorter) => {
  expect(
    await shorterRetention(
      kind,
      { now, former },
      readerFor({ 'GET /storage': ['nas', 'local', 'usb'].map((storage) => ({ ...keeps('keep-last=1'), storage })) }),
    ),
  ).toBe(shorter)
})

test('a restored job without a storage has the retention of the nodes’ default storage', async () => {
  const pve = readerFor({
    'backup.defaults': { storage: 'nas' },
    'GET /storage': [{ storage: 'nas', 'prune-backups': 'keep-last=1' }],
  })
  expect(await shorterRetention('job', { now: null, former: { all: '1' } }, pve)).toBe('keep-last=1')
})
