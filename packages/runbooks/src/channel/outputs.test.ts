import { expect, test } from 'vitest'
import { refsInAct, resolveActRefs, type Act } from '../acts.ts'
import { isSecret, output } from '../text.ts'

test('each argument of a command can come from an earlier step', () => {
  const [id, digest] = [output('name-it', 'mark'), output('count', 'digest')]
  const act: Act = { kind: 'shell', node: 'attic', command: { name: 'guest-updates-start', vmid: 108, id, digest } }
  expect(refsInAct(act)).toEqual([id, digest])

  const half = resolveActRefs(act, (ref) => (!isSecret(ref) && ref.of === 'count' ? 'a'.repeat(64) : null))
  expect(refsInAct(half)).toEqual([id])
  expect(resolveActRefs(half, () => '0123456789abcdef').command).toEqual({
    name: 'guest-updates-start',
    vmid: 108,
    id: '0123456789abcdef',
    digest: 'a'.repeat(64),
  })
})
